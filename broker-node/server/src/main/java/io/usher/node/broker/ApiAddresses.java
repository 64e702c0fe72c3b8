package io.usher.node.broker;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import java.time.Duration;
import java.util.Optional;

/** The addresses at which brokers serve clients, from this broker's own copy of the state. */
final class ApiAddresses {

    private ApiAddresses() {}

    /** Empty when this broker does not know the other one. */
    static Optional<String> of(ReplicatedBroker broker, BrokerId id) {
        // A stale read completes on this thread.
        return broker.read(Freshness.STALE, Deadline.after(Duration.ofSeconds(1)), view -> view.broker(id))
                .thenApply(ReadResult::value)
                .toCompletableFuture()
                .getNow(Optional.empty())
                .map(BrokerProfile::apiAddress);
    }
}
