package io.usher.node.api.mapping;

import io.usher.core.command.AssignSession;
import io.usher.core.model.LogTime;
import io.usher.core.model.resource.FilterFacts;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.state.BrokerView;
import io.usher.node.api.field.FieldChecks;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.ListUserResourcesRequest;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The user and the client of a request. Names of users and groups enter the log in lower case; {@link NameForm} decides
 * which of them mean the same user.
 */
public record UserFacts(UserName user, List<GroupName> groups, ClientInfo client, boolean groupsUnknown) {

    public UserFacts {
        groups = List.copyOf(groups);
    }

    /**
     * The unchecked facts of a request.
     *
     * @param connection address of the client as the connection shows it, used if the client reports none
     */
    record Raw(String user, List<String> groups, boolean groupsUnknown, ClientInfoText client, String connection) {}

    /** The unchecked facts about the client. */
    record ClientInfoText(String name, String address, String operatingSystem, String gateway) {}

    /** Reads them from an assignment. */
    static Supplier<UserFacts> of(FieldChecks checks, AssignSessionRequest request, String connection) {
        ClientInfoText client = new ClientInfoText(
                request.getClientName(), request.getClientAddress(), request.getClientOs(), request.getGateway());
        return of(
                checks,
                new Raw(request.getUser(), request.getGroupsList(), request.getGroupsUnknown(), client, connection));
    }

    /** Reads them from a query for the resources of a user. */
    public static Supplier<UserFacts> of(FieldChecks checks, ListUserResourcesRequest request, String connection) {
        ClientInfoText client = new ClientInfoText(
                request.getClientName(), request.getClientAddress(), request.getClientOs(), request.getGateway());
        return of(
                checks,
                new Raw(request.getUser(), request.getGroupsList(), request.getGroupsUnknown(), client, connection));
    }

    private static Supplier<UserFacts> of(FieldChecks checks, Raw raw) {
        ClientInfoText client = raw.client();
        String from = client.address().isEmpty() ? raw.connection() : client.address();
        Supplier<UserName> user = checks.check("user", () -> Names.user(raw.user()));
        Supplier<String> name = checks.check("client_name", () -> new ClientInfo(client.name(), "").name());
        Supplier<String> address = checks.check("client_address", () -> ClientInfo.requireAddress(from));
        Supplier<String> system =
                checks.check("client_os", () -> new ClientInfo("", "", client.operatingSystem(), "").operatingSystem());
        Supplier<String> gateway =
                checks.check("gateway", () -> new ClientInfo("", "", "", client.gateway()).gateway());
        Supplier<List<GroupName>> groups = checks.check("groups", () -> groups(raw.groups()));
        return () -> new UserFacts(
                user.get(),
                groups.get(),
                new ClientInfo(name.get(), address.get(), system.get(), gateway.get()),
                raw.groupsUnknown() && raw.groups().isEmpty());
    }

    /** The same user with the groups of the latest sign-in, which are unknown if the site has none. */
    public UserFacts withKnownGroups(BrokerView view) {
        return view.security().knownGroups().of(user).stream()
                .reduce((earlier, later) -> later)
                .filter(known -> !known.isOver(view.now()))
                .map(known -> new UserFacts(user, known.groups(), client, false))
                .orElseGet(() -> new UserFacts(user, List.of(), client, true));
    }

    /** Returns the input of filtering rules at one moment. */
    public FilterFacts at(LogTime now, BrokerView view) {
        return view.factsOf(
                new FilterFacts.Requester(
                        user, groups, client, groupsUnknown, TimeZones.offsets(view.ruleZones(), now)),
                now);
    }

    /** Sorted and without duplicates: the same groups in another order are the same request. */
    public static List<GroupName> groups(List<String> names) {
        if (names.isEmpty()) {
            return List.of();
        }
        SortedSet<GroupName> groups = new TreeSet<>();
        names.forEach(name -> groups.add(group(name)));
        return AssignSession.requireGroups(List.copyOf(groups));
    }

    static GroupName group(String name) {
        return new GroupName(NameForm.lowerCase(name));
    }
}
