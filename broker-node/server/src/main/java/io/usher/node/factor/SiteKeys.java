package io.usher.node.factor;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that seal the site's secrets. The first secret makes one, and the brokers pass it to each other outside the
 * log. Thread-safe.
 */
public final class SiteKeys {

    private static final Logger LOG = LoggerFactory.getLogger(SiteKeys.class);

    private final SiteKeyFiles files;
    private final Supplier<List<OtherBroker>> others;
    private final Executor disk;

    /** Another broker of the site. */
    public interface OtherBroker {

        boolean isVoter();

        /** Has the broker store these keys, and returns all of its own. */
        CompletionStage<List<SiteKey>> exchange(List<SiteKey> keys);
    }

    public SiteKeys(SiteKeyFiles files, Supplier<List<OtherBroker>> others, Executor disk) {
        this.files = files;
        this.others = others;
        this.disk = disk;
    }

    /** Returns a key that is as durable as a log entry; empty while too few brokers answer for that. */
    public CompletionStage<Optional<SiteKey>> forSealing() {
        List<OtherBroker> brokers = others.get();
        long voters = brokers.stream().filter(OtherBroker::isVoter).count();
        return CompletableFuture.supplyAsync(files::firstOrNew, disk)
                .thenCompose(key -> exchange(brokers)
                        .thenApply(stored -> stored >= (voters + 1) / 2 ? Optional.of(key) : Optional.empty()));
    }

    /** Returns a key, from another broker if need be; empty if none that answers has it. */
    public CompletionStage<Optional<SiteKey>> find(String id) {
        return CompletableFuture.supplyAsync(() -> files.find(id), disk)
                .thenCompose(own -> own.isPresent()
                        ? CompletableFuture.completedFuture(own)
                        : exchange(others.get()).thenApplyAsync(stored -> files.find(id), disk));
    }

    /** Returns how many other voters have this broker's keys now. */
    private CompletionStage<Integer> exchange(List<OtherBroker> brokers) {
        CompletionStage<List<SiteKey>> own = CompletableFuture.supplyAsync(files::all, disk);
        CompletionStage<Integer> sum = own.thenApply(keys -> 0);
        for (OtherBroker broker : brokers) {
            CompletionStage<Integer> stored = own.thenCompose(broker::exchange)
                    .handleAsync(
                            (theirs, failure) -> {
                                if (failure != null) {
                                    LOG.debug("a broker did not exchange the site keys", failure);
                                    return 0;
                                }
                                files.add(theirs);
                                return broker.isVoter() ? 1 : 0;
                            },
                            disk);
            sum = sum.thenCombine(stored, Integer::sum);
        }
        return sum;
    }
}
