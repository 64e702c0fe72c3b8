package io.usher.core.model.resource;

import io.usher.core.model.LogTime;
import io.usher.core.model.UtcOffset;
import io.usher.core.model.broker.FeatureLevel;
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
 * @param unknownDenies whether a fact that is unknown counts against the user
 */
public record FilterFacts(
        String user, Memberships groups, Requester requester, LogTime now, NameForm names, boolean unknownDenies) {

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

    /** The data of a request. */
    public static FilterFacts of(
            GroupNames rule, GroupMatch match, Requester requester, LogTime now, FeatureLevel level) {
        return new FilterFacts(
                rule.names().user(requester.user()),
                Memberships.of(rule, match, requester.groups()),
                requester,
                now,
                rule.names(),
                level.covers(FeatureLevel.UNKNOWN_DENIES));
    }

    public ClientInfo client() {
        return requester.client();
    }
}
