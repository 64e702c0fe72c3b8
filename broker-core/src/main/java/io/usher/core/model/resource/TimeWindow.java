package io.usher.core.model.resource;

import io.usher.core.model.DateRange;
import io.usher.core.model.Digits;
import io.usher.core.model.Identifier;
import io.usher.core.model.LogTime;
import io.usher.core.model.UtcOffset;
import io.usher.core.model.broker.FeatureLevel;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Days and times in a time zone: {@code mon-fri 08:00-18:00 Europe/Berlin}, {@code sat,sun 22:00-06:00 +01:00},
 * {@code 2027-04-01..2027-07-31 utc}. Without times it covers whole days. The end time does not belong to the window;
 * one that ends before it begins continues past midnight and belongs to the day on which it began.
 *
 * @param value days of the week or dates, times if any, and a zone or a fixed offset, separated by single spaces
 */
public record TimeWindow(String value) {

    /** Longest window in characters. */
    public static final int MAX_LENGTH = 128;

    private static final int MAX_LENGTH_OF_LEVEL_6 = 64;
    private static final Pattern ZONE = Pattern.compile("[A-Za-z][A-Za-z0-9/_+-]{0," + (UtcOffset.MAX_ZONE - 1) + "}");
    private static final String UTC = "utc";
    private static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");
    private static final int MINUTES_OF_HOUR = 60;
    private static final int MINUTES_OF_DAY = 24 * MINUTES_OF_HOUR;
    private static final int LARGEST_OFFSET = 14 * MINUTES_OF_HOUR;
    /** 1970-01-01 was a Thursday. */
    private static final int FIRST_DAY_OF_LOG_TIME = 3;

    private static final int SECONDS_OF_MINUTE = 60;
    private static final int MILLIS_OF_MINUTE = 60_000;

    public TimeWindow {
        Identifier.requireText("time window", value, MAX_LENGTH);
        Parts.of(value);
    }

    /** The named zone, whose offset the core has to be told; empty for a fixed offset. */
    public Optional<String> zone() {
        return Parts.of(value).zone();
    }

    /** Below feature level 7, a window has days of the week, times and a fixed offset. */
    public FeatureLevel needs() {
        Parts parts = Parts.of(value);
        boolean isNew = parts.zone().isPresent()
                || parts.dates().isPresent()
                || value.indexOf(' ') == value.lastIndexOf(' ')
                || value.length() > MAX_LENGTH_OF_LEVEL_6;
        return isNew ? FeatureLevel.ZONED_TIME_RULES : FeatureLevel.FIRST;
    }

    /** Whether the moment lies in a window with a fixed offset. */
    public boolean contains(LogTime time) {
        return contains(time, List.of());
    }

    /** Whether the moment lies in the window; false if it names a zone that has no offset here. */
    public boolean contains(LogTime time, List<UtcOffset> offsets) {
        Parts parts = Parts.of(value);
        return parts.offsetIn(offsets)
                .map(offset -> parts.contains(minutes(time) + offset))
                .orElse(false);
    }

    /** Whether the offset of the window is fixed, or among these. */
    boolean hasOffset(List<UtcOffset> offsets) {
        return Parts.of(value).offsetIn(offsets).isPresent();
    }

    /** Whether a window with a fixed offset began on the day before this moment, which lies in it. */
    public boolean beganTheDayBefore(LogTime time) {
        Parts parts = Parts.of(value);
        return Math.floorMod(minutes(time) + parts.offset(), MINUTES_OF_DAY) < parts.from();
    }

    private static long minutes(LogTime time) {
        return time.epochMillis() / MILLIS_OF_MINUTE;
    }

    /**
     * The parsed window.
     *
     * @param days bit 0 for Monday to bit 6 for Sunday; 0 with dates
     * @param from first minute of the day
     * @param to minute of the day at which it ends
     * @param offset minutes east of UTC; 0 with a zone
     */
    private record Parts(int days, Optional<DateRange> dates, int from, int to, int offset, Optional<String> zone) {

        Optional<Integer> offsetIn(List<UtcOffset> offsets) {
            return zone.isEmpty()
                    ? Optional.of(offset)
                    : offsets.stream()
                            .filter(known -> known.zone().equals(zone.get()))
                            .map(known -> known.seconds() / SECONDS_OF_MINUTE)
                            .findFirst();
        }

        boolean contains(long localMinutes) {
            long today = Math.floorDiv(localMinutes, MINUTES_OF_DAY);
            int now = Math.floorMod(localMinutes, MINUTES_OF_DAY);
            if (from < to) {
                return isOn(today) && now >= from && now < to;
            }
            return (isOn(today) && now >= from) || (isOn(today - 1) && now < to);
        }

        private boolean isOn(long epochDay) {
            int weekday = Math.floorMod(epochDay + FIRST_DAY_OF_LOG_TIME, DAYS.size());
            return dates.map(range -> range.contains(epochDay)).orElse((days >> weekday & 1) == 1);
        }

        static Parts of(String value) {
            String[] words = value.split(" ", -1);
            if (words.length != 2 && words.length != 3) {
                throw malformed(value);
            }
            String[] times = (words.length == 3 ? words[1] : "00:00-24:00").split("-", -1);
            if (times.length != 2) {
                throw malformed(value);
            }
            int from = minutes(times[0], MINUTES_OF_DAY - 1, value);
            int to = minutes(times[1], MINUTES_OF_DAY, value);
            if (from == to) {
                throw new IllegalArgumentException("a time window must start and end at different times,"
                        + " found '" + value
                        + "'; use 00:00-24:00 for the whole day");
            }
            boolean isDated = !words[0].isEmpty() && "0123456789.".indexOf(words[0].charAt(0)) >= 0;
            String last = words[words.length - 1];
            boolean isNamed = !last.equals(UTC) && ZONE.matcher(last).matches();
            return new Parts(
                    isDated ? 0 : days(words[0], value),
                    isDated
                            ? Optional.of(DateRange.parseOpen("the days of a time window", words[0]))
                            : Optional.empty(),
                    from,
                    to,
                    isNamed ? 0 : offset(last, value),
                    isNamed ? Optional.of(last) : Optional.empty());
        }

        private static int days(String text, String value) {
            if (text.equals("daily")) {
                return (1 << DAYS.size()) - 1;
            }
            int days = 0;
            for (String part : text.split(",", -1)) {
                String[] ends = part.split("-", -1);
                int first = DAYS.indexOf(ends[0]);
                int last = DAYS.indexOf(ends[ends.length - 1]);
                if (ends.length > 2 || first < 0 || last < 0) {
                    throw malformed(value);
                }
                // Friday to Monday includes the end of the week.
                for (int day = first; day != last; day = (day + 1) % DAYS.size()) {
                    days |= 1 << day;
                }
                days |= 1 << last;
            }
            return days;
        }

        private static int offset(String text, String value) {
            if (text.equals(UTC)) {
                return 0;
            }
            if (text.isEmpty() || (text.charAt(0) != '+' && text.charAt(0) != '-')) {
                throw malformed(value);
            }
            int minutes = minutes(text.substring(1), LARGEST_OFFSET, value);
            return text.charAt(0) == '+' ? minutes : -minutes;
        }

        private static int minutes(String text, int max, String value) {
            int colon = text.indexOf(':');
            int hours = colon == 2 ? Digits.number(text.substring(0, 2), 10, 2) : -1;
            int minutes = text.length() == 5 ? Digits.number(text.substring(3), 10, 2) : -1;
            int all = hours * MINUTES_OF_HOUR + minutes;
            if (hours < 0 || minutes < 0 || minutes >= MINUTES_OF_HOUR || all > max) {
                throw malformed(value);
            }
            return all;
        }

        private static IllegalArgumentException malformed(String value) {
            return new IllegalArgumentException("a time window must look like 'mon-fri 08:00-18:00 Europe/Berlin',"
                    + " 'sat,sun 22:00-06:00 +01:00' or '2027-04-01..2027-07-31 utc', found '" + value + "'");
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
