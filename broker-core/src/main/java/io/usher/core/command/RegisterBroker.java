package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;

/**
 * Registers a broker's address and the key that verifies its tickets. Proposed by each broker when it starts.
 *
 * @param standby whether it follows without a vote; counts in the first registration only, afterwards administrators
 *     decide
 */
public record RegisterBroker(
        BrokerId id,
        String apiAddress,
        String ticketKey,
        String version,
        @AddedLater(level = 2) boolean standby) implements Command {

    /** Refuses values that would otherwise fail only when the command is executed. */
    public RegisterBroker {
        BrokerProfile.requireTexts(apiAddress, ticketKey, version);
    }

    /** The registration of a broker with a vote. */
    public RegisterBroker(BrokerId id, String apiAddress, String ticketKey, String version) {
        this(id, apiAddress, ticketKey, version, false);
    }

    /** The same registration with another value of standby. */
    public RegisterBroker withStandby(boolean other) {
        return new RegisterBroker(id, apiAddress, ticketKey, version, other);
    }

    /** The latest registration counts. */
    @Override
    public boolean isIdempotent() {
        return true;
    }
}
