package io.usher.node.api.membership;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.node.wire.CallFailures;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.UpgradeSiteResponse.BrokerLevel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Finds which feature levels the brokers of the site support: all members of the group, with a vote or without.
 * Thread-safe.
 */
public final class SupportedLevels {

    private final BrokerId self;
    private final String version;
    private final OtherBrokers others;

    /**
     * The levels of one broker and of the others.
     *
     * @param version of this broker's software
     */
    public SupportedLevels(BrokerId self, String version, OtherBrokers others) {
        this.self = self;
        this.version = version;
        this.others = others;
    }

    /** Returns the highest level that all brokers support; empty when one of them did not answer. */
    public static OptionalInt attainable(List<BrokerStatus> statuses) {
        return statuses.stream().allMatch(status -> status.getError().isEmpty())
                ? statuses.stream()
                        .mapToInt(BrokerStatus::getHighestFeatureLevel)
                        .min()
                : OptionalInt.empty();
    }

    /** Asks every broker at this moment; in order of id. Never completes exceptionally. */
    CompletionStage<List<BrokerLevel>> ask(FeatureLevel wanted) {
        List<CompletableFuture<BrokerLevel>> asked = new ArrayList<>();
        asked.add(CompletableFuture.completedFuture(level(own(), wanted)));
        others.known()
                .keySet()
                .forEach(other -> asked.add(
                        status(other).thenApply(status -> level(status, wanted)).toCompletableFuture()));
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(done -> asked.stream()
                        .map(CompletableFuture::join)
                        .sorted(Comparator.comparing(BrokerLevel::getBroker))
                        .toList());
    }

    private BrokerStatus own() {
        return BrokerStatus.newBuilder()
                .setBroker(self.value())
                .setVersion(version)
                .setHighestFeatureLevel(FeatureLevel.highest().value())
                .build();
    }

    private CompletionStage<BrokerStatus> status(BrokerId broker) {
        return RetryingProbe.ask(
                deadline -> others.ask(broker, deadline)
                        .exceptionally(failure -> BrokerStatus.newBuilder()
                                .setBroker(broker.value())
                                .setError(CallFailures.plainText(failure))
                                .build()),
                status -> status.getError().isEmpty());
    }

    private static BrokerLevel level(BrokerStatus status, FeatureLevel wanted) {
        boolean hasAnswered = status.getError().isEmpty();
        return BrokerLevel.newBuilder()
                .setBroker(status.getBroker())
                .setVersion(status.getVersion())
                .setHighestFeatureLevel(status.getHighestFeatureLevel())
                .setHoldsBack(!hasAnswered || status.getHighestFeatureLevel() < wanted.value())
                .setError(status.getError())
                .build();
    }
}
