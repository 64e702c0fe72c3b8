package io.usher.node.cli.output;

import io.usher.proto.v1.Host;
import io.usher.proto.v1.Power;
import io.usher.proto.v1.PowerFailure;
import io.usher.proto.v1.ScheduledMinimum;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The power of hosts and the scheduled minimums of pools as text. */
public final class PowerText {

    private static final Pattern MINIMUM = Pattern.compile("([^=]+)=\\s*(\\d{1,9})(?:\\.0)?");

    private PowerText() {}

    /** As in {@code mon-fri 07:30-18:00=4}. */
    public static String of(ScheduledMinimum minimum) {
        return minimum.getWindow() + "=" + minimum.getHosts();
    }

    /**
     * Reads a minimum, and spells its window as the brokers do: {@code Mon-Fri 7:30 - 18:00} is the same. The brokers
     * check the days and times.
     */
    public static ScheduledMinimum parseMinimum(String text) {
        Matcher parts = MINIMUM.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "expected WINDOW=HOSTS as in 'mon-fri 07:30-18:00=4', found '" + text + "'");
        }
        String window = parts.group(1)
                .toLowerCase(Locale.ROOT)
                .replaceAll("\\h+", " ")
                .replace('–', '-')
                .replaceAll(" ?([,-]) ?", "$1")
                .replaceAll("\\b(\\d:)", "0$1")
                .strip();
        return ScheduledMinimum.newBuilder()
                .setWindow(window)
                .setHosts(Integer.parseInt(parts.group(2)))
                .build();
    }

    /** Whether the host has a machine that is in another state than on. */
    public static boolean isNotOn(Host host) {
        return host.hasPower() && host.getPower().getState() != Power.State.STATE_ON;
    }

    /** The latest failure of its machine, as in "failed to start (2 times): no such domain". */
    public static Optional<String> failure(Host host) {
        PowerFailure failure = host.getPower().getFailure();
        return Optional.of("failed to " + Wording.word(failure.getAction())
                        + (failure.getCount() > 1 ? " (" + failure.getCount() + " times)" : "") + ": "
                        + Cell.of(failure.getReason()).text())
                .filter(text -> host.getPower().hasFailure());
    }

    /** What keeps the machine of a host without sessions running, as in " (2 logged in)"; otherwise empty. */
    public static String logins(Host host) {
        int logins = host.getLoad().getLogins();
        return host.hasPower() && host.getSessionCount() == 0 && logins > 0 ? " (" + logins + " logged in)" : "";
    }
}
