package io.usher.node.replication.codec;

import io.usher.core.command.Command;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.command.SignOutUser;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import java.util.List;

/** Sign-ins and their commands, with no field at its default. */
final class SignInSamples {

    private static final List<GroupName> GROUPS = List.of(new GroupName("staff"));

    static final SignIn SIGN_IN = new SignIn(
            ModelSamples.at(970, 1),
            "0123456789abcdef".repeat(4),
            new SignInClaims(
                    ModelSamples.USER,
                    GROUPS,
                    SignInMethod.CALLER,
                    "5a".repeat(16),
                    List.of("cn:ada", "ou:staff"),
                    List.of("MIIB")),
            new LogTime(43_201_234));

    static final KnownGroups KNOWN =
            new KnownGroups(ModelSamples.at(971, 1), ModelSamples.USER, GROUPS, new LogTime(2_592_001_234L));

    static final List<Command> COMMANDS = List.of(
            new CreateSignIn(SIGN_IN.tokenSha256(), SIGN_IN.claims()),
            new DeleteSignIn(SIGN_IN.tokenSha256()),
            new SignOutUser(ModelSamples.USER));

    private SignInSamples() {}
}
