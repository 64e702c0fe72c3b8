package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.model.broker.SiteId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class BrokerThreadsTest {

    @Test
    void aFullSigningPoolRejectsWorkInsteadOfRunningItOnTheCaller() {
        Thread caller = Thread.currentThread();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        Runnable slow = () -> {
            if (Thread.currentThread().equals(caller)) {
                throw new AssertionError("the caller had to sign");
            }
            release.join();
        };
        try (BrokerThreads threads = BrokerThreads.start(new SiteId("test"))) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 100_000; i++) {
                            threads.signing().execute(slow);
                        }
                    })
                    .isInstanceOf(RejectedExecutionException.class);
        } finally {
            release.complete(true);
        }
    }
}
