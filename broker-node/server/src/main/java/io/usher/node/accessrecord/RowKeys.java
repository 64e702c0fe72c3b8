package io.usher.node.accessrecord;

import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.NameForm;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Says for which rows of the totals an event counts. For one thread. */
public final class RowKeys {
    private static final List<String> UNKNOWN = List.of("");

    private final Grouping grouping;
    private final NameForm names;
    private final ZoneId zone;
    private final Map<String, List<String>> groups = new HashMap<>();
    private String day = "";
    private long dayEnd;

    /** What a row stands for. */
    public enum Grouping {
        USER,
        RESOURCE,
        HOST,
        DAY,
        GROUP
    }

    /**
     * @param zone in which days begin
     * @param memberships needed only for a grouping by group
     */
    public RowKeys(Grouping grouping, NameForm names, ZoneId zone, Collection<KnownGroups> memberships) {
        this.grouping = grouping;
        this.names = names;
        this.zone = zone;
        for (KnownGroups known : memberships) {
            if (!known.groups().isEmpty()) {
                groups.put(
                        names.user(known.user()),
                        known.groups().stream().map(GroupName::value).distinct().toList());
            }
        }
    }

    Grouping grouping() {
        return grouping;
    }

    /** The same text for all spellings of a name. */
    String user(String name) {
        return names.user(name);
    }

    /** Sign-ins have no resource and no host, and make no row there. */
    List<String> of(Line line, long time) {
        return switch (grouping) {
            case USER -> List.of(user(line.user()));
            case RESOURCE -> unlessEmpty(line.resource());
            case HOST -> unlessEmpty(line.host());
            case DAY -> List.of(dayOf(time));
            case GROUP -> groups.getOrDefault(user(line.user()), UNKNOWN);
        };
    }

    /** The same as if the event had named another resource. */
    List<String> of(Line line, long time, String resource) {
        return grouping == Grouping.RESOURCE ? unlessEmpty(resource) : of(line, time);
    }

    private static List<String> unlessEmpty(String id) {
        return id.isEmpty() ? List.of() : List.of(id);
    }

    /** Times never go back in the record. */
    private String dayOf(long time) {
        if (time >= dayEnd) {
            LocalDate date = LocalDate.ofInstant(Instant.ofEpochMilli(time), zone);
            day = date.toString();
            dayEnd = date.plusDays(1).atStartOfDay(zone).toInstant().toEpochMilli();
        }
        return day;
    }
}
