package io.usher.node.api.siteconfig;

import io.usher.core.model.security.Role;
import io.usher.node.api.caller.AccessTable;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Denial;
import io.usher.node.api.caller.Identity;
import io.usher.node.siteconfig.ConfigCatalog;
import io.usher.node.siteconfig.ConfigSection;
import java.util.List;
import java.util.Set;

/** Decides which sections a caller may get with their secrets. */
public final class MachineAccess {

    private MachineAccess() {}

    /** Returns the sections that a gateway or portal uses. Refuses people and programs, even with its role. */
    public static List<ConfigSection> sections(ConfigCatalog catalog, Caller caller) {
        // On loopback without TLS, a gateway and an administrator are the same caller.
        boolean isStaff =
                caller.hasAny(AccessTable.READERS) && !caller.identity().equals(Identity.LOCAL);
        boolean isProgram = caller.identity().isCredential();
        if (isStaff || isProgram || caller.isSignedIn() || caller.expires().isPresent()) {
            throw Denial.of("reading the site's secrets", Set.of(Role.GATEWAY, Role.PORTAL), caller)
                    .because("only a machine gets them, with a certificate that has none of the roles admin, operator"
                            + " and auditor");
        }
        return catalog.sections().stream()
                .filter(section -> section.readers().stream().anyMatch(reader -> isReader(caller, reader)))
                .toList();
    }

    private static boolean isReader(Caller caller, ConfigSection.Reader reader) {
        return switch (reader) {
            case BROKERS -> false;
            case PORTALS -> caller.roles().contains(Role.PORTAL);
            case GATEWAYS -> caller.roles().contains(Role.GATEWAY);
        };
    }
}
