package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleGrant;
import java.util.List;

/** The role table. */
public final class RoleGrantTable {
    private static final TableLayout<RoleGrant> VIEW = new TableLayout<>(
            grant -> word(grant.getRole()) + " " + grant.getIdentity(),
            List.of(
                    Column.of("IDENTITY", RoleGrant::getIdentity),
                    Column.of("ROLE", grant -> word(grant.getRole())),
                    Column.of(
                            "REVISION", grant -> grant.getRevision() == 0 ? "" : Long.toString(grant.getRevision()))));

    private RoleGrantTable() {}

    public static TableLayout<RoleGrant> view() {
        return VIEW;
    }

    /** The role as options take it. */
    public static String word(Role role) {
        return Wording.word(role);
    }
}
