package io.usher.node.api.access;

import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.UserName;
import io.usher.node.api.caller.AccessTable;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Denial;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.ListUserResourcesRequest;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks what a client claims about itself: its own user, the groups in its certificate, the address that it comes
 * from. A caller who may ask for any user may claim anything.
 */
public final class ClientScope {

    private ClientScope() {}

    public static AssignSessionRequest of(AssignSessionRequest request, NameForm names) {
        Caller caller = Caller.current();
        if (caller.asksForAnybody()) {
            return request;
        }
        check(caller, request.getUser(), request.getGroupsList(), AccessTable.FOR_ANYBODY, names);
        return request.toBuilder()
                .clearGroups()
                .addAllGroups(caller.identity().groups())
                .setGroupsUnknown(caller.identity().groupsUnknown())
                .clearClientAddress()
                .clearGateway()
                .clearUseKnownGroups()
                .clearBlockedTransfers()
                .build();
    }

    public static ListUserResourcesRequest of(ListUserResourcesRequest request, NameForm names) {
        Caller caller = Caller.current();
        if (caller.hasAny(AccessTable.READERS_FOR_ANYBODY)) {
            return request;
        }
        check(caller, request.getUser(), request.getGroupsList(), AccessTable.READERS_FOR_ANYBODY, names);
        if (request.getShowHidden()) {
            throw Denial.of("listing hidden resources", AccessTable.READERS_FOR_ANYBODY, caller)
                    .because("clients cannot see access rules");
        }
        return request.toBuilder()
                .clearGroups()
                .addAllGroups(caller.identity().groups())
                .setGroupsUnknown(caller.identity().groupsUnknown())
                .clearClientAddress()
                .clearGateway()
                .build();
    }

    /** A gateway has the groups of its own users, and does not get those of others. */
    public static boolean usesKnownGroups(ListUserResourcesRequest request) {
        return request.getUseKnownGroups() && Caller.current().hasAny(AccessTable.READERS);
    }

    /** A gateway sees the sessions of a user whom it names, and never those of all users. */
    public static ListSessionsRequest of(ListSessionsRequest request) {
        Caller caller = Caller.current();
        if (request.getUser().isEmpty() && !caller.hasAny(AccessTable.READERS)) {
            throw Denial.of("listing the sessions of all users", AccessTable.READERS, caller)
                    .because("a gateway must specify the user");
        }
        return request;
    }

    private static void check(Caller caller, String user, List<String> groups, Set<Role> forAnybody, NameForm names) {
        UserName wanted = new FieldChecks().required("user", () -> Names.user(user));
        caller.requireUser(wanted, names, forAnybody);
        List<String> own = caller.identity().groups();
        Set<String> forms = own.stream().map(group -> form(group, names)).collect(Collectors.toSet());
        groups.stream()
                .filter(group -> !forms.contains(form(group, names)))
                .findFirst()
                .ifPresent(other -> {
                    throw Denial.of("asking as a member of " + other, forAnybody, caller)
                            .because("a client has only the groups in its certificate, " + own);
                });
    }

    private static String form(String group, NameForm names) {
        return names.group(NameForm.lowerCase(group));
    }

    /** Operators may cancel any user's queue entries; other callers only those of users they may act for. */
    public static boolean givesUpAnybodysPlace(Caller caller) {
        return caller.asksForAnybody() || caller.hasAny(Set.of(Role.OPERATOR));
    }
}
