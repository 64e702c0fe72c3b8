package io.usher.node.cli.output.table;

import com.google.protobuf.Timestamp;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.SignIn;
import java.time.Instant;
import java.util.List;

/** Sign-ins in tables. */
public final class SignInTable {
    private SignInTable() {}

    /** Returns the layout, with times relative to {@code now}. */
    public static TableLayout<SignIn> at(Instant now) {
        return new TableLayout<>(
                SignIn::getUser,
                List.of(
                        Column.of("USER", SignIn::getUser),
                        Column.of("METHOD", signIn -> Wording.word(signIn.getMethod())),
                        Column.of("FROM", SignIn::getClientAddress),
                        Column.of("GATEWAY", SignIn::getGateway),
                        Column.of("BEGAN", signIn -> ago(signIn.getCreateTime(), now)),
                        Column.of("USED", signIn -> ago(signIn.getUseTime(), now)),
                        Column.of("EXPIRES", signIn -> Wording.time(signIn.getExpireTime()))));
    }

    /** Sign-ins that were stored below feature level 4 have no such times. */
    private static String ago(Timestamp time, Instant now) {
        return time.equals(Timestamp.getDefaultInstance()) ? "" : Wording.age(time, now) + " ago";
    }
}
