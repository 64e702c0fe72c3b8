package io.usher.node.gateway.portal.rdp.ironrdpfixes;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Encodes TS_TIME_ZONE_INFORMATION (MS-RDPBCGR 2.2.1.11.1.1.1.1) for {@link ClientInfoFixes#setTimeZone}. */
final class TimeZoneInformation {
    private static final int MAX_NAME_BYTES = 62;
    private static final int DATE_BYTES = 16;
    private static final int LAST_WEEK = 5;

    private TimeZoneInformation() {}

    /** The format has room for one yearly change and its reversal. Any other zone gets its present offset. */
    static Buffer encode(ZonedDateTime now) {
        List<ZoneOffsetTransition> changes = changesOfTheYear(now);
        String name = now.getZone().getId();
        if (changes.size() != 2
                || !changes.get(0)
                        .getDuration()
                        .plus(changes.get(1).getDuration())
                        .isZero()) {
            Buffer always = period(name, Buffer.buffer(new byte[DATE_BYTES]), 0);
            return Buffer.buffer()
                    .appendIntLE(bias(now.getOffset()))
                    .appendBuffer(always)
                    .appendBuffer(always);
        }
        ZoneOffsetTransition toStandard = changes.get(0);
        ZoneOffsetTransition toDaylight = changes.get(1);
        int bias = bias(toStandard.getOffsetAfter());
        return Buffer.buffer()
                .appendIntLE(bias)
                .appendBuffer(period(name, date(toStandard), 0))
                .appendBuffer(period(name, date(toDaylight), bias(toDaylight.getOffsetAfter()) - bias));
    }

    /** Those that set the clock back come first. */
    private static List<ZoneOffsetTransition> changesOfTheYear(ZonedDateTime now) {
        ZoneRules rules = now.getZone().getRules();
        return Stream.iterate(
                        rules.nextTransition(now.withDayOfYear(1)
                                .truncatedTo(ChronoUnit.DAYS)
                                .toInstant()),
                        change -> change != null && change.getDateTimeBefore().getYear() == now.getYear(),
                        change -> rules.nextTransition(change.getInstant()))
                .sorted(Comparator.comparing(ZoneOffsetTransition::getDuration))
                .toList();
    }

    /** Minutes behind UTC. */
    private static int bias(ZoneOffset offset) {
        return -offset.getTotalSeconds() / 60;
    }

    private static Buffer period(String name, Buffer start, int bias) {
        return Buffer.buffer()
                .appendBytes(Arrays.copyOf(name.getBytes(StandardCharsets.UTF_16LE), MAX_NAME_BYTES))
                .appendUnsignedShortLE(0)
                .appendBuffer(start)
                .appendIntLE(bias);
    }

    /** A date without a year, such as the second Sunday of March. */
    private static Buffer date(ZoneOffsetTransition change) {
        LocalDateTime time = change.getDateTimeBefore();
        boolean isLast = time.plusWeeks(1).getMonth() != time.getMonth();
        return Buffer.buffer()
                .appendUnsignedShortLE(0)
                .appendUnsignedShortLE(time.getMonthValue())
                .appendUnsignedShortLE(time.getDayOfWeek().getValue() % 7)
                .appendUnsignedShortLE(isLast ? LAST_WEEK : (time.getDayOfMonth() + 6) / 7)
                .appendUnsignedShortLE(time.getHour())
                .appendUnsignedShortLE(time.getMinute())
                .appendIntLE(0);
    }
}
