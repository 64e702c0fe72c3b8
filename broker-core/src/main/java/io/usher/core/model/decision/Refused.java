package io.usher.core.model.decision;

import io.usher.core.model.Identifier;
import io.usher.core.model.Range;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.session.ClientInfo;
import java.util.ArrayList;
import java.util.List;

/**
 * The refusal of a session, with the data of the client.
 *
 * @param reason name of the reason that the client got, at most 64 characters
 * @param groups of the user, as the client reported them: the first ones, with at most {@value #MAX_GROUPS_LENGTH}
 *     characters together
 * @param furtherGroups number of the others
 */
public record Refused(String reason, ClientInfo client, List<GroupName> groups, int furtherGroups) {

    /** Maximum characters of groups that are kept, since thousands of refusals are kept. */
    public static final int MAX_GROUPS_LENGTH = 1_024;

    private static final int MAX_REASON = 64;

    public Refused {
        Identifier.requireText("reason", reason, MAX_REASON);
        groups = List.copyOf(groups);
        Range.require("length of groups", length(groups), 0, MAX_GROUPS_LENGTH);
        Range.require("number of further groups", furtherGroups, 0, Integer.MAX_VALUE);
    }

    /** Keeps as many of the groups as allowed. */
    public static Refused of(String reason, ClientInfo client, List<GroupName> reportedGroups) {
        List<GroupName> kept = new ArrayList<>();
        int length = 0;
        for (GroupName group : reportedGroups) {
            length += group.value().length();
            if (length > MAX_GROUPS_LENGTH) {
                break;
            }
            kept.add(group);
        }
        return new Refused(reason, client, kept, reportedGroups.size() - kept.size());
    }

    private static int length(List<GroupName> groups) {
        return groups.stream().mapToInt(group -> group.value().length()).sum();
    }
}
