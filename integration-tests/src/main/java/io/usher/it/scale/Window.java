package io.usher.it.scale;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Runs many requests, a limited number of them at a time. */
final class Window {

    private static final long TIMEOUT_SECONDS = 90;

    private Window() {}

    /**
     * Returns when all have been answered.
     *
     * @param request sends the request with a number, from 0
     * @throws java.util.concurrent.CompletionException when one has failed
     */
    static void run(int count, int inFlight, IntFunction<CompletionStage<?>> request) throws InterruptedException {
        Semaphore free = new Semaphore(inFlight);
        CompletableFuture<Void> failed = new CompletableFuture<>();
        for (int number = 0; number < count && !failed.isDone(); number++) {
            take(free, 1);
            request.apply(number).whenComplete((answer, failure) -> {
                if (failure != null) {
                    failed.completeExceptionally(failure);
                }
                free.release();
            });
        }
        take(free, inFlight);
        if (failed.isDone()) {
            failed.join();
        }
    }

    private static void take(Semaphore free, int places) throws InterruptedException {
        if (!free.tryAcquire(places, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("a request was not answered within " + TIMEOUT_SECONDS + " s");
        }
    }
}
