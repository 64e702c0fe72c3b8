package io.usher.node.api.access;

import io.usher.core.model.factor.UserFactors;
import io.usher.core.model.security.AccountNames;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.IdentityPattern;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.UserName;
import io.usher.core.model.security.UserRecord;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SecurityView;
import io.usher.node.api.call.Call;
import io.usher.node.api.caller.AccessTable;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Denial;
import io.usher.node.replication.Freshness;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Keeps an operator from taking over the portal account of a staff member, and with it that person's roles.
 *
 * @param administrators identities that this broker's configuration makes administrators
 */
public record StaffAccounts(List<IdentityPattern> administrators) {
    private static final Set<Role> STAFF = Set.of(Role.ADMIN, Role.OPERATOR, Role.AUDITOR, Role.REPORTER);
    private static final String USER = "user:";

    /** Fails if the user is known to be staff, unless the present caller is an administrator. */
    public CompletionStage<Void> guard(Call call, String action, UserName user) {
        Caller caller = Caller.current();
        if (caller.hasAny(AccessTable.ADMINISTRATORS)) {
            return CompletableFuture.completedFuture(null);
        }
        return call.read(Freshness.LINEARIZABLE, view -> isStaff(view, user)).thenAccept(isStaff -> {
            if (isStaff.value()) {
                throw Denial.of(action, AccessTable.ADMINISTRATORS, caller)
                        .because("user " + user + " has a role in this site");
            }
        });
    }

    /** Whether the user has a role under any spelling of the name, or through a group that the site knows of. */
    public boolean isStaff(BrokerView view, UserName user) {
        SecurityView security = view.security();
        List<GroupName> groups = Stream.concat(
                        security.knownGroups().of(user).stream().flatMap(known -> known.groups().stream()),
                        security.signIns().of(user).stream().flatMap(signIn -> signIn.claims().groups().stream()))
                .distinct()
                .toList();
        List<String> names = Stream.concat(recordedSpellings(security, user), grantedSpellings(view, user))
                .distinct()
                .flatMap(name -> view.site().stream().flatMap(site -> AccountNames.of(site, name, groups).stream()))
                .distinct()
                .toList();
        return !Collections.disjoint(view.roles().rolesOf(names), STAFF)
                || view.roles().isAmong(administrators, names);
    }

    private static Stream<String> recordedSpellings(SecurityView security, UserName user) {
        return Stream.of(
                        Stream.of(user),
                        security.secondFactors().of(user).map(UserFactors::user).stream(),
                        security.signIns().of(user).stream().map(UserRecord::user),
                        security.linkedAccounts().of(user).stream().map(UserRecord::user))
                .flatMap(names -> names)
                .map(UserName::value);
    }

    /** A role may be granted to the name with a domain that the site ignores. */
    private Stream<String> grantedSpellings(BrokerView view, UserName user) {
        return Stream.concat(view.roles().grants().stream().map(RoleGrant::identity), administrators.stream())
                .map(IdentityPattern::value)
                .filter(identity -> identity.startsWith(USER))
                .map(identity -> identity.substring(USER.length()))
                .filter(name -> view.names().user(name).equals(view.names().user(user)));
    }
}
