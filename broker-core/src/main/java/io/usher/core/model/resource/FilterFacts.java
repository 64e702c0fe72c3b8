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
 * @param now log time of the request
 * @param names converts the names in rules to the same form
 */
public record FilterFacts(String user, List<String> groups, ClientInfo client, LogTime now, NameForm names) {

    public FilterFacts {
        groups = List.copyOf(groups);
    }

    /** The data of a request. */
    public static FilterFacts of(
            NameForm names, UserName user, List<GroupName> groups, ClientInfo client, LogTime now) {
        List<String> forms = groups.isEmpty()
                ? List.of()
                : groups.stream().map(group -> names.group(group.value())).toList();
        return new FilterFacts(names.user(user), forms, client, now, names);
    }
}
