package io.usher.node.api.call;

import io.usher.node.power.DriverSettings;
import java.time.Duration;
import java.util.List;

/**
 * Time limits of calls, and what requests may name.
 *
 * @param defaultDeadline of a call whose client set none, 100 ms to the longest
 * @param longestDeadline of any call but a stream, at most 10 min; longer ones are shortened
 * @param progressInterval how often an idle watch reports its progress, 100 ms to 1 h
 * @param powerDrivers those in the configuration of this broker
 */
public record ApiSettings(
        Duration defaultDeadline,
        Duration longestDeadline,
        Duration progressInterval,
        List<DriverSettings> powerDrivers) {

    /** The default deadline is just long enough for an election. */
    public static final ApiSettings DEFAULTS =
            new ApiSettings(Duration.ofSeconds(10), Duration.ofMinutes(1), Duration.ofSeconds(10));

    public ApiSettings {
        require("default deadline", defaultDeadline, Duration.ofMillis(100), longestDeadline);
        require("longest deadline", longestDeadline, Duration.ofMillis(100), Duration.ofMinutes(10));
        require("progress interval", progressInterval, Duration.ofMillis(100), Duration.ofHours(1));
        powerDrivers = List.copyOf(powerDrivers);
    }

    /** For a broker without power drivers. */
    public ApiSettings(Duration defaultDeadline, Duration longestDeadline, Duration progressInterval) {
        this(defaultDeadline, longestDeadline, progressInterval, List.of());
    }

    public ApiSettings withPowerDrivers(List<DriverSettings> drivers) {
        return new ApiSettings(defaultDeadline, longestDeadline, progressInterval, drivers);
    }

    public List<String> powerDriverNames() {
        return powerDrivers.stream().map(DriverSettings::name).toList();
    }

    private static void require(String what, Duration value, Duration min, Duration max) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw new IllegalArgumentException(what + " must be " + min + " to " + max + ", found " + value);
        }
    }
}
