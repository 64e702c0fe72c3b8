package io.usher.node.api.access;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Sets;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.caller.Identity;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The roles of identities, by the role table and the broker's configuration. Thread-safe. */
public final class CallerRoles {

    /** Cached certificates and holders of tokens: enough for the largest site. */
    private static final int REMEMBERED = 50_000;

    /** Names that each of them may have before fewer are cached: a token with 200 groups takes some 35 KiB. */
    private static final int TYPICAL_NAMES = 10;

    /** A sign-in is a person's, who never acts as a machine of the site or for other users. */
    private static final Set<Role> OF_PEOPLE = Set.copyOf(RoleTable.OF_PEOPLE);

    /** The role reporter is not needed: an administrator may do what a reporter may. */
    private static final Set<Role> OF_LOCAL_PEOPLE = Set.of(Role.ADMIN, Role.OPERATOR, Role.AUDITOR, Role.CLIENT);

    final Supplier<RoleTable> table;
    final List<IdentityPattern> administrators;
    private final Cache<Object, Known> known = memory();

    /** The roles of a caller by one role table; a new table makes the entry invalid. */
    public record Known(Identity identity, RoleTable table, Set<Role> roles) {

        /** Compared by reference: every change creates another table, and a table is never changed. */
        @SuppressWarnings("ReferenceEquality")
        boolean isBy(RoleTable present) {
            return table == present;
        }
    }

    CallerRoles(Supplier<RoleTable> table, List<IdentityPattern> administrators) {
        this.table = table;
        this.administrators = List.copyOf(administrators);
    }

    /** Caches admitted callers by their certificate or token. */
    public static Cache<Object, Known> memory() {
        return CacheBuilder.newBuilder()
                .maximumWeight((long) REMEMBERED * TYPICAL_NAMES)
                .weigher((Object proof, Known found) ->
                        Math.max(TYPICAL_NAMES, found.identity().names().size()))
                .build();
    }

    /** Returns the present roles of a person who is signed in. */
    Set<Role> ofSignIn(Identity identity) {
        boolean isLocal = identity.names().equals(Identity.ROOT.names())
                || identity.names().equals(Identity.LOCAL.names());
        return isLocal
                ? OF_LOCAL_PEOPLE
                : Sets.intersection(of(identity, () -> identity).roles(), OF_PEOPLE);
    }

    boolean hasAdministrator() {
        return !administrators.isEmpty() || table.get().count(Role.ADMIN) > 0;
    }

    Known of(Object proof, Supplier<Identity> reading) {
        RoleTable present = table.get();
        Known found = known.getIfPresent(proof);
        if (found == null || !found.isBy(present)) {
            Identity identity = found == null ? reading.get() : found.identity();
            found = new Known(identity, present, rolesOf(identity, present));
            known.put(proof, found);
        }
        return found;
    }

    private Set<Role> rolesOf(Identity identity, RoleTable present) {
        if (identity.isCredential()) {
            return present.credential(identity.user())
                    .map(credential -> Set.of(credential.role()))
                    .orElse(Set.of());
        }
        Set<Role> roles = EnumSet.noneOf(Role.class);
        roles.addAll(present.rolesOf(identity.names()));
        if (isAdministrator(identity)) {
            roles.add(Role.ADMIN);
        }
        return roles;
    }

    /** Whether the configuration makes this identity an administrator, whatever the table says. */
    boolean isAdministrator(Identity identity) {
        return table.get().isAmong(administrators, identity.names());
    }
}
