package io.usher.node.rotation;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.pki.AuthorityCopy;
import io.usher.node.wire.CallFailures;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** All brokers of the site, this one included, as a rotation sees them. */
public interface RotatingBrokers {

    /** The members of the group. */
    List<BrokerId> members();

    /** Has one broker complete the phase that the log has reached. */
    CompletionStage<BrokerProgress> complete(BrokerId broker, Optional<AuthorityCopy> keys);

    /** Has every broker do so; one that does not answer has that as its problem. */
    default CompletionStage<SortedMap<BrokerId, BrokerProgress>> completeAll() {
        CompletionStage<SortedMap<BrokerId, BrokerProgress>> all = CompletableFuture.completedFuture(new TreeMap<>());
        for (BrokerId broker : members()) {
            CompletionStage<BrokerProgress> asked = complete(broker, Optional.empty())
                    .exceptionally(failure -> BrokerProgress.failed(CallFailures.plainText(failure)));
            all = all.thenCombine(asked, (found, progress) -> {
                found.put(broker, progress);
                return found;
            });
        }
        return all;
    }
}
