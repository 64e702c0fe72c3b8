package io.usher.node.api.mapping;

import io.usher.core.model.LogTime;
import io.usher.core.model.UtcOffset;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;

/** Looks up the time zones of access rules in this broker's tables, which the core must not read. */
public final class TimeZones {

    private static final Set<String> KNOWN = Set.copyOf(ZoneId.getAvailableZoneIds());

    private TimeZones() {}

    /** Leaves out a zone that only a newer JDK knows, so that the time in it counts as unknown. */
    public static List<UtcOffset> offsets(List<String> zones, LogTime now) {
        Instant instant = Instant.ofEpochMilli(now.epochMillis());
        return zones.stream()
                .filter(KNOWN::contains)
                .map(zone -> new UtcOffset(
                        zone, ZoneId.of(zone).getRules().getOffset(instant).getTotalSeconds()))
                .toList();
    }

    /** Throws {@link IllegalArgumentException} for a name that is no zone. */
    static void require(String zone) {
        if (!KNOWN.contains(zone)) {
            String similar =
                    KNOWN.stream().filter(zone::equalsIgnoreCase).findAny().orElse("Europe/Berlin");
            throw new IllegalArgumentException("unknown time zone '" + zone + "'; use a name such as " + similar
                    + ", or an offset such as +01:00");
        }
    }
}
