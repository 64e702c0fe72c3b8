package io.usher.core.model.resource;

import io.usher.core.model.LogTime;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import java.util.List;

/**
 * The data that filtering rules compare: user, client and time.
 *
 * @param user in the form in which names are compared
 * @param groups in the form in which names are compared
 * @param restrictingGroups the same for criteria in which a match counts against the user
 * @param now log time of the request
 * @param names converts the names in rules to the same form
 */
public record FilterFacts(
        String user,
        List<String> groups,
        List<String> restrictingGroups,
        ClientInfo client,
        LogTime now,
        NameForm names,
        GroupMatch match) {

    public FilterFacts {
        groups = List.copyOf(groups);
        restrictingGroups = List.copyOf(restrictingGroups);
    }

    /** Who asks, and from where. */
    public record Requester(UserName user, List<GroupName> groups, ClientInfo client) {
        public Requester {
            groups = List.copyOf(groups);
        }
    }

    /** The data of a request. */
    public static FilterFacts of(NameForm names, GroupMatch match, Requester requester, LogTime now) {
        return new FilterFacts(
                names.user(requester.user()),
                forms(requester.groups(), names, match, false),
                forms(requester.groups(), names, match, true),
                requester.client(),
                now,
                names,
                match);
    }

    private static List<String> forms(List<GroupName> groups, NameForm names, GroupMatch match, boolean restricts) {
        return groups.isEmpty()
                ? List.of()
                : groups.stream()
                        .map(group -> match.form(group.value(), names, restricts))
                        .toList();
    }

    /** @param restricts whether membership counts against the user */
    boolean isMember(String group, boolean restricts) {
        return (restricts ? restrictingGroups : groups).contains(match.form(group, names, restricts));
    }
}
