package io.usher.node.replication.divergence;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.replication.Deadline;
import io.usher.node.replication.Fingerprint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class DigestQueueTest {
    private static final Duration AMPLE = Duration.ofHours(1);

    private final List<Runnable> threads = new ArrayList<>();
    private final List<Long> computed = new ArrayList<>();
    private final DigestQueue queue = new DigestQueue(threads::add);

    @Test
    void usesOneThreadForAllRequests() {
        var first = submit(1, AMPLE);
        var second = submit(2, AMPLE);

        threads.forEach(Runnable::run);

        assertThat(threads).hasSize(1);
        assertThat(first).isCompletedWithValue(Optional.of(fingerprint(1)));
        assertThat(second).isCompletedWithValue(Optional.of(fingerprint(2)));
    }

    @Test
    void sharesADigestWithRequestsThatWaitedForIt() {
        submit(1, AMPLE);
        var late = submit(1, Duration.ZERO);

        threads.forEach(Runnable::run);

        assertThat(computed).containsExactly(1L);
        assertThat(late).isCompletedWithValue(Optional.of(fingerprint(1)));
    }

    @Test
    void skipsAnExpiredRequest() {
        var expired = submit(1, Duration.ZERO);

        threads.forEach(Runnable::run);

        assertThat(computed).isEmpty();
        assertThat(expired).isCompletedWithValue(Optional.empty());
    }

    private CompletionStage<Optional<Fingerprint>> submit(long revision, Duration timeout) {
        return queue.submit(revision, Deadline.after(timeout), () -> {
            computed.add(revision);
            return fingerprint(revision);
        });
    }

    private static Fingerprint fingerprint(long revision) {
        return new Fingerprint(OptionalLong.of(1), Optional.of("digest " + revision));
    }
}
