package io.usher.node.api.call;

import io.usher.core.model.LogTime;
import io.usher.node.condition.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Compares log time, and the clocks that hosts and gateways report, with the clock of this broker. Thread-safe. */
public final class ClockCheck {

    /** Exceeds both the duration of a query and the skew between NTP-synchronized clocks. */
    public static final Duration TOLERANCE = Duration.ofSeconds(5);

    /** A call may have waited for some seconds, and certificates tolerate minutes. */
    private static final Duration TOLERANCE_OF_MACHINES = Duration.ofSeconds(30);

    /** Machines report every ten seconds. */
    private static final Duration KEPT = Duration.ofMinutes(1);

    private static final int MAX_KEPT = 10_000;
    private static final int MAX_NAMED = 5;

    private final InstantSource clock;
    private final Supplier<Optional<LogTime>> logTime;
    private final SortedMap<String, Report> wrong = new TreeMap<>();

    private record Report(Duration ahead, Instant received) {}

    /** @param logTime the current one; empty if it is unknown */
    public ClockCheck(InstantSource clock, Supplier<Optional<LogTime>> logTime) {
        this.clock = clock;
        this.logTime = logTime;
    }

    /** Returns the time by the clock of this broker. */
    public Instant now() {
        return clock.instant();
    }

    /** Returns how far log time is ahead of the clock of this broker; negative if it is behind. */
    public Duration logTimeAhead() {
        return logTime.get()
                .map(time -> Duration.ofMillis(time.epochMillis() - clock.millis()))
                .orElse(Duration.ZERO);
    }

    /**
     * Takes note of the clock of a machine.
     *
     * @param machine its kind and name, such as "host h1"
     */
    public synchronized void reported(String machine, Instant shown) {
        Instant now = clock.instant();
        Duration ahead = Duration.between(now, shown);
        if (ahead.abs().compareTo(TOLERANCE_OF_MACHINES) <= 0) {
            wrong.remove(machine);
        } else if (wrong.containsKey(machine) || wrongClocks() < MAX_KEPT) {
            wrong.put(machine, new Report(ahead, now));
        }
    }

    /** Returns how many hosts and gateways have lately reported a clock that differs. */
    public synchronized int wrongClocks() {
        Instant now = clock.instant();
        wrong.values()
                .removeIf(old -> Duration.between(old.received(), now).abs().compareTo(KEPT) > 0);
        return wrong.size();
    }

    /**
     * Returns the problems, each with what to do.
     *
     * @param isPrimary only the primary speaks of log time, so that it is said once
     */
    public synchronized List<Problem> warnings(boolean isPrimary) {
        List<Problem> warnings = new ArrayList<>();
        Duration ahead = logTimeAhead();
        if (isPrimary && ahead.abs().compareTo(TOLERANCE) > 0) {
            warnings.add(new Problem(
                    "log time is " + apart(ahead) + " the clock of this broker, and schedules follow log time",
                    "correct the clock if it is wrong, or else run 'usher cluster set-time'"));
        }
        int count = wrongClocks();
        wrong.entrySet().stream()
                .limit(MAX_NAMED)
                .forEach(machine -> warnings.add(new Problem(
                        "the clock of " + machine.getKey() + " is "
                                + apart(machine.getValue().ahead())
                                + " that of this broker",
                        "synchronize both with NTP: certificates depend on it")));
        if (count > MAX_NAMED) {
            warnings.add(
                    new Problem("the clocks of " + (count - MAX_NAMED) + " more hosts and gateways differ, too", ""));
        }
        return warnings;
    }

    /** Returns a difference between two clocks in words, such as "2 h 5 min behind" or "40 s ahead of". */
    public static String apart(Duration ahead) {
        // Rounded, since two clocks are never read at the same moment.
        Duration span = ahead.abs().plusMillis(500);
        String text;
        if (span.toDays() > 0) {
            text = span.toDays() + " d " + span.toHoursPart() + " h";
        } else if (span.toHours() > 0) {
            text = span.toHours() + " h " + span.toMinutesPart() + " min";
        } else {
            text = (span.toMinutes() > 0 ? span.toMinutes() + " min " : "") + span.toSecondsPart() + " s";
        }
        return text + (ahead.isNegative() ? " behind" : " ahead of");
    }
}
