package io.usher.node.api.gateway;

import com.google.common.collect.Maps;
import com.google.protobuf.util.Durations;
import io.usher.node.api.call.Call;
import io.usher.node.replication.Deadline;
import io.usher.proto.v1.GatewayTestJob;
import io.usher.proto.v1.GatewayTestOutcome;
import io.usher.proto.v1.SiteConfigTestResult;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** The tests that wait for gateways, in the memory of the primary. Thread-safe. */
public final class PendingTests implements GatewayTests {
    private static final int MAX_TESTS = 8;

    private static final long TIMEOUT_MILLIS = 25_000;
    private static final long RESPONSE_MILLIS = 500;

    /** A gateway gives up this much earlier, so that the step that hangs is named. */
    private static final long REPORT_MILLIS = 1_500;

    private final Map<String, Pending> tests = new LinkedHashMap<>();

    private record Pending(
            GatewayTestJob test, Deadline end, Map<String, CompletableFuture<SiteConfigTestResult>> results) {
        GatewayTestJob withTimeLeft() {
            long millis = Math.max(0, end.remaining().toMillis() - REPORT_MILLIS);
            return test.toBuilder().setTimeout(Durations.fromMillis(millis)).build();
        }

        Optional<CompletableFuture<SiteConfigTestResult>> awaited(String gateway) {
            return Optional.ofNullable(results.get(gateway)).filter(result -> !result.isDone());
        }
    }

    @Override
    public synchronized CompletionStage<List<SiteConfigTestResult>> run(
            Call call, GatewayTestJob test, List<String> gateways) {
        if (tests.size() >= MAX_TESTS) {
            return CompletableFuture.completedFuture(gateways.stream()
                    .map(gateway -> failed(gateway, MAX_TESTS + " other tests are running; try again in a moment"))
                    .toList());
        }
        long millis = Math.min(TIMEOUT_MILLIS, call.deadline().remaining().toMillis() - RESPONSE_MILLIS);
        Deadline end = Deadline.after(Duration.ofMillis(Math.max(1, millis)));
        // A call that another broker forwards again joins its first attempt.
        var results = tests.computeIfAbsent(test.getId(), id -> new Pending(test, end, await(gateways, millis)))
                .results()
                .values();
        return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> {
                    forget(test);
                    return results.stream().map(CompletableFuture::join).toList();
                });
    }

    private static Map<String, CompletableFuture<SiteConfigTestResult>> await(List<String> gateways, long millis) {
        String silent = "it did not answer in time; see 'usher gateway list' and its log";
        return Maps.toMap(
                gateways,
                gateway -> new CompletableFuture<SiteConfigTestResult>()
                        .completeOnTimeout(failed(gateway, silent), millis, TimeUnit.MILLISECONDS));
    }

    private synchronized void forget(GatewayTestJob test) {
        tests.remove(test.getId());
    }

    @Override
    public synchronized CompletionStage<List<GatewayTestJob>> exchange(
            Call call, String gateway, List<GatewayTestOutcome> outcomes) {
        for (GatewayTestOutcome outcome : outcomes) {
            Optional.ofNullable(tests.get(outcome.getId()))
                    .flatMap(pending -> pending.awaited(gateway))
                    .ifPresent(result -> result.complete(
                            outcome.getResult().toBuilder().setMachine(gateway).build()));
        }
        return CompletableFuture.completedFuture(tests.values().stream()
                .filter(pending -> pending.awaited(gateway).isPresent())
                .map(Pending::withTimeLeft)
                .toList());
    }

    private static SiteConfigTestResult failed(String gateway, String detail) {
        return SiteConfigTestResult.newBuilder()
                .setMachine(gateway)
                .addSteps(SiteConfigTestResult.Step.newBuilder()
                        .setTitle("Ask the gateway")
                        .setFailed(true)
                        .setDetail(detail))
                .build();
    }
}
