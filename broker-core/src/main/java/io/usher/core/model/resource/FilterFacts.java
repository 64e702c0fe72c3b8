package io.usher.core.model.resource;

import io.usher.core.model.LogTime;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.GroupNames;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import java.util.List;

/**
 * The data that filtering rules compare: user, client and time.
 *
 * @param user in the form in which names are compared
 * @param now log time of the request
 * @param names converts the names in rules to the same form
 */
public record FilterFacts(String user, Memberships groups, ClientInfo client, LogTime now, NameForm names) {

    /** Who asks, and from where. */
    public record Requester(UserName user, List<GroupName> groups, ClientInfo client) {
        public Requester {
            groups = List.copyOf(groups);
        }
    }

    /** The data of a request. */
    public static FilterFacts of(GroupNames rule, GroupMatch match, Requester requester, LogTime now) {
        return new FilterFacts(
                rule.names().user(requester.user()),
                Memberships.of(rule, match, requester.groups()),
                requester.client(),
                now,
                rule.names());
    }
}
