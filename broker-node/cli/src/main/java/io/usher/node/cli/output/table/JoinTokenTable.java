package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.JoinToken;
import java.time.Instant;
import java.util.List;

/** Join tokens in tables. Their secrets are known to nobody but those who hold them. */
public final class JoinTokenTable {

    private JoinTokenTable() {}

    public static TableLayout<JoinToken> view(Instant now) {
        return new TableLayout<>(
                JoinToken::getName,
                List.of(
                        Column.of("ID", token -> Wording.id(token.getName())),
                        Column.of("FOR", token -> Wording.word(token.getPurpose())),
                        Column.of(
                                "POOL OR USER",
                                token -> token.getUser().isEmpty() ? Wording.id(token.getPool()) : token.getUser()),
                        Column.of("ENDS", token -> Wording.until(token.getExpireTime(), now)),
                        Column.of(
                                "USES LEFT",
                                token -> token.getMaxUses() == 0
                                        ? "any"
                                        : Integer.toString(Math.max(0, token.getMaxUses() - token.getUseCount()))),
                        Column.of("JOINED", token -> String.join(" ", token.getJoinedList())),
                        Column.wide("GROUPS", token -> String.join(" ", token.getGroupsList())),
                        Column.wide("CREATED", token -> Wording.time(token.getCreateTime()))));
    }
}
