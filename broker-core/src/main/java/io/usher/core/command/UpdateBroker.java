package io.usher.core.command;

import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerSettings;
import java.util.Optional;

/**
 * Replaces a broker's settings.
 *
 * @param expected the etag that the caller has seen; empty to overwrite any version
 */
public record UpdateBroker(BrokerId id, Optional<LogPosition> expected, BrokerSettings settings) implements Command {}
