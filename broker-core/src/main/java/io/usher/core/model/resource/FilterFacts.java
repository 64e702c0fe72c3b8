package io.usher.core.model.resource;

import io.usher.core.model.LogTime;
import io.usher.core.model.UtcOffset;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import java.util.List;

/**
 * The data that filtering rules compare: user, client and time.
 *
 * @param formerNames those that the account of the user had before it was renamed
 * @param now log time of the request
 * @param names converts the names in rules to the same form
 * @param unknownDenies whether a fact that is unknown counts against the user
 */
public record FilterFacts(
        List<UserName> formerNames,
        Memberships groups,
        Requester requester,
        LogTime now,
        NameForm names,
        boolean unknownDenies) {

    public FilterFacts {
        formerNames = List.copyOf(formerNames);
    }

    /**
     * Who asks, and from where.
     *
     * @param groupsUnknown tells groups that nobody has stated from those of a user who has none
     * @param offsets of the time zones that rules name
     */
    public record Requester(
            UserName user, List<GroupName> groups, ClientInfo client, boolean groupsUnknown, List<UtcOffset> offsets) {
        public Requester {
            groups = List.copyOf(groups);
            offsets = List.copyOf(offsets);
        }

        /** A user whose groups are known, at a site whose rules name no time zone. */
        public Requester(UserName user, List<GroupName> groups, ClientInfo client) {
            this(user, groups, client, false, List.of());
        }
    }

    /**
     * Whether the user is one whom a rule names.
     *
     * @param restricts whether that counts against the user
     */
    boolean isUser(String named, boolean restricts) {
        return isUser(requester.user(), named, restricts)
                || formerNames.stream().anyMatch(former -> isUser(former, named, restricts));
    }

    private boolean isUser(UserName user, String named, boolean restricts) {
        return restricts
                ? names.mayBeUser(named, user.value())
                : names.user(user).equals(names.user(named));
    }

    public ClientInfo client() {
        return requester.client();
    }
}
