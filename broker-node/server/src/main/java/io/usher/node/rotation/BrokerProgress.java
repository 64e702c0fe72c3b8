package io.usher.node.rotation;

import io.usher.core.command.AdvanceRotation;
import java.util.Optional;

/**
 * How far one broker is in a rotation.
 *
 * @param completed the phase that it has completed, and with which CAs; empty while it lacks their keys, or has a
 *     problem
 * @param problem why it cannot go on; empty if nothing is wrong
 */
public record BrokerProgress(Optional<AdvanceRotation> completed, String problem) {

    /** Of a broker that does not have the new keys. */
    static final BrokerProgress WITHOUT_KEYS = new BrokerProgress(Optional.empty(), "");

    /** Of a broker that cannot go on. */
    public static BrokerProgress failed(String problem) {
        return new BrokerProgress(Optional.empty(), problem);
    }
}
