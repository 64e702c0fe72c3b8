package io.usher.node.api.caller;

import io.grpc.Context;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.Origin;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.UserName;
import io.usher.node.api.mapping.RoleMapping;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The authenticated caller of a call.
 *
 * @param identity proven identity
 * @param roles roles of the caller
 * @param address network address that the call came from, without a port; empty where the connection shows none
 * @param expires when the token that proves the identity expires; empty where a connection proves it
 * @param signIn the sign-in that proves the identity, if one does
 */
public record Caller(
        Identity identity, Set<Role> roles, String address, Optional<Instant> expires, Optional<SignIn> signIn) {

    /** A caller without any permission: the default until a call is authorized. */
    public static final Caller NOBODY = new Caller(Identity.NONE, Set.of(), "");

    private static final Set<Role> EVERY_ROLE = Set.of(Role.values());

    public static final Context.Key<Caller> KEY = Context.keyWithDefault("caller", NOBODY);

    public Caller {
        roles = Set.copyOf(roles);
    }

    /** A caller who is authenticated by the connection. */
    public Caller(Identity identity, Set<Role> roles, String address) {
        this(identity, roles, address, Optional.empty(), Optional.empty());
    }

    /** A caller that is an administrator because the call is local. */
    public static Caller local(Identity identity, String address) {
        return new Caller(identity, EVERY_ROLE, address);
    }

    /** Returns the caller of the present call. */
    public static Caller current() {
        return KEY.get();
    }

    public boolean isSignedIn() {
        return signIn.isPresent();
    }

    public boolean hasAny(Set<Role> needed) {
        return !Collections.disjoint(roles, needed);
    }

    /** Whether the caller may ask for any user, and not for one user alone. */
    public boolean asksForAnybody() {
        return hasAny(AccessTable.FOR_ANYBODY);
    }

    /** Whether its reports about logons count for a host's health, and not only for one user. */
    public boolean vouchesForHosts() {
        return asksForAnybody() && !identity.isCredential();
    }

    /**
     * Refuses a caller that may not make a call, which is part of another one.
     *
     * @param method its full name, service/method
     */
    public void requireRoleFor(String method) {
        Set<Role> allowed = AccessTable.rolesOf(method).orElse(Set.of());
        if (!hasAny(allowed)) {
            throw Denial.of(method.substring(method.lastIndexOf('/') + 1), allowed, this)
                    .because("an administrator grants roles with 'usher role grant'");
        }
    }

    /** Refuses a program an action that would give it access beyond the end of its credential. */
    public void requireNoCredential(String action) {
        if (identity.isCredential()) {
            throw Denial.of(action, Set.of(Role.ADMIN), this)
                    .because("a credential cannot extend its own access, so this needs a person's login");
        }
    }

    /** Refuses a program a call that its role allows only to machines. */
    public void requireMachineWhereNeeded(String method, Set<Role> allowed) {
        if (identity.isCredential() && hasAny(allowed) && !hasAny(AccessTable.ofPrograms(method, allowed))) {
            throw Denial.of(method.substring(method.lastIndexOf('.') + 1), allowed, this)
                    .because("a credential is not a machine of the site; a gateway joins with a token from"
                            + " 'usher token create gateway'");
        }
    }

    /** Refuses a client that asks for another user. */
    public void requireUser(UserName user, NameForm names) {
        requireUser(user, names, AccessTable.FOR_ANYBODY);
    }

    /** Refuses a caller that asks for another user and has none of the roles that may. */
    public void requireUser(UserName user, NameForm names, Set<Role> forAnybody) {
        if (!hasAny(forAnybody) && !isUser(user, names)) {
            throw Denial.of("acting for user " + user, forAnybody, this)
                    .because("a client can act only for its own user, " + identity.user());
        }
    }

    /** Whether it is the user, or may ask for any user. */
    public boolean mayActFor(UserName user, NameForm names) {
        return asksForAnybody() || isUser(user, names);
    }

    private boolean isUser(UserName user, NameForm names) {
        return names.user(NameForm.lowerCase(identity.user())).equals(names.user(user));
    }

    /** Refuses an agent that speaks for another host. */
    public void requireHost(HostId host) {
        boolean isAny = identity.isOfThisMachine();
        if (!isAny && identity.hosts().stream().noneMatch(host.value()::equals)) {
            throw Denial.of("acting for host " + host, Set.of(Role.AGENT), this)
                    .because("an agent can act only for the host in its certificate, " + identity.hosts());
        }
    }

    /** For messages, such as {@code cn:alice with role client}. */
    String text() {
        String text = roles.stream().sorted().map(RoleMapping::word).collect(Collectors.joining(", "));
        return identity.name() + (roles.isEmpty() ? " with no role" : " with role " + text);
    }

    /** Returns the name for the log; empty for a caller without identity. */
    public Optional<Origin> origin(BrokerId broker) {
        if (identity.names().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Origin(identity.name(), sortedRoles(), address, broker));
    }

    /** The roles in order. */
    public List<Role> sortedRoles() {
        return roles.stream().sorted().toList();
    }
}
