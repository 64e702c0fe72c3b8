package io.usher.node.api.call;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Time to wait before the next attempt. */
public final class RetryDelays {

    private static final Duration SHORT = Duration.ofMillis(20);

    private RetryDelays() {}

    public static CompletableFuture<Void> shortly() {
        return after(SHORT);
    }

    public static CompletableFuture<Void> after(Duration time) {
        return CompletableFuture.runAsync(
                () -> {}, CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS));
    }
}
