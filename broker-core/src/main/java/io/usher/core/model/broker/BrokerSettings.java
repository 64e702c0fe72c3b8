package io.usher.core.model.broker;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Identifier;
import io.usher.core.model.LogTime;
import io.usher.core.model.Range;
import io.usher.core.model.host.Registration;
import io.usher.core.model.pool.Pool;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Settings of a broker.
 *
 * @param description for people, at most 512 characters
 * @param disabled whether it refuses clients and agents, and cannot become the primary
 * @param priority 0 to 1000; after an election the broker with the highest priority among those that have caught up
 *     leads
 * @param failbackAfter how long it must have been stable, 1 s to 1 day, before it takes the leadership from one of
 *     lower priority that was elected without it; empty for never
 * @param alternateAddresses further addresses of its API, for instance in another network: host:port, at most
 *     {@link #MAX_ADDRESSES}
 * @param raisedLog temporary log level; empty for the configured one
 * @param standby whether it is to follow without a vote
 */
public record BrokerSettings(
        String description,
        boolean disabled,
        int priority,
        Optional<Duration> failbackAfter,
        List<String> alternateAddresses,
        @AddedLater(level = 2) Optional<RaisedLog> raisedLog,
        @AddedLater(level = 2) StandbySettings standby) {

    /** The settings of a new broker. */
    public static final BrokerSettings DEFAULTS = new BrokerSettings("", false, 0);

    /** The highest priority. */
    public static final int MAX_PRIORITY = 1_000;

    /** Enough for one address on each network of a machine. */
    public static final int MAX_ADDRESSES = 8;

    public BrokerSettings {
        Identifier.requireText("description", description, Pool.MAX_DESCRIPTION);
        if (priority < 0 || priority > MAX_PRIORITY) {
            throw new IllegalArgumentException("priority must be 0 to " + MAX_PRIORITY + ", found " + priority);
        }
        failbackAfter.ifPresent(
                after -> Range.require("failback-after", after, Duration.ofSeconds(1), Duration.ofDays(1)));
        alternateAddresses = List.copyOf(alternateAddresses);
        Range.require("number of alternate addresses", alternateAddresses.size(), 0, MAX_ADDRESSES);
        alternateAddresses.forEach(Registration::requireEndpoint);
    }

    /** Settings of a broker that votes, and logs as configured. */
    public BrokerSettings(
            String description,
            boolean disabled,
            int priority,
            Optional<Duration> failbackAfter,
            List<String> alternateAddresses) {
        this(
                description,
                disabled,
                priority,
                failbackAfter,
                alternateAddresses,
                Optional.empty(),
                StandbySettings.VOTES);
    }

    /** Settings of a broker that votes, has one address and no failback. */
    public BrokerSettings(String description, boolean disabled, int priority) {
        this(description, disabled, priority, Optional.empty(), List.of());
    }

    /** The same settings with the current state of the temporary log level: begun now, or removed when it is over. */
    public BrokerSettings at(LogTime now) {
        Optional<RaisedLog> begun = raisedLog.map(raised -> raised.begun(now)).filter(raised -> !raised.isOver(now));
        return new BrokerSettings(description, disabled, priority, failbackAfter, alternateAddresses, begun, standby);
    }

    /** The same settings with another value of standby. */
    public BrokerSettings withStandby(boolean other) {
        return new BrokerSettings(
                description,
                disabled,
                priority,
                failbackAfter,
                alternateAddresses,
                raisedLog,
                standby.withStandby(other));
    }

    /** Whether it serves clients. */
    public boolean enabled() {
        return !disabled;
    }

    /** Whether it is to follow without a vote. */
    public boolean isStandby() {
        return standby.standby();
    }

    /** Whether it may become the primary. */
    public boolean mayLead() {
        return enabled() && !isStandby();
    }
}
