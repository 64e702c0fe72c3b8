package io.usher.node.gateway.site;

import com.google.protobuf.util.Durations;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.ProbeSteps;
import io.usher.node.wire.ConfigTexts;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.GatewayTestJob;
import io.usher.proto.v1.GatewayTestOutcome;
import io.usher.proto.v1.SiteConfigTestResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the tests that the brokers hand out, each once and within a time limit. Thread-safe. */
final class SectionTests implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SectionTests.class);

    private final Map<String, Probe> probes = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<SiteConfigTestResult>> started = new ConcurrentHashMap<>();

    /** The primary limits the number of tests. */
    private final ExecutorService threads =
            Executors.newCachedThreadPool(new DefaultThreadFactory("settings-test", true));

    /** The test of one section. An exception fails the current step. */
    interface Probe {
        void run(ConfigValues values, String user, ProbeSteps steps) throws IOException, InterruptedException;
    }

    void add(ConfigSection section, Probe probe) {
        probes.put(section.id(), probe);
    }

    /** Starts the new tests, and forgets those that the brokers no longer wait for. */
    void update(List<GatewayTestJob> pending, Runnable onFinished) {
        started.keySet().retainAll(pending.stream().map(GatewayTestJob::getId).toList());
        for (GatewayTestJob test : pending) {
            CompletableFuture<SiteConfigTestResult> result = new CompletableFuture<>();
            if (started.putIfAbsent(test.getId(), result) == null) {
                threads.execute(() -> {
                    result.complete(run(test));
                    onFinished.run();
                });
            }
        }
    }

    List<GatewayTestOutcome> outcomes() {
        return started.entrySet().stream()
                .filter(test -> test.getValue().isDone())
                .map(test -> GatewayTestOutcome.newBuilder()
                        .setId(test.getKey())
                        .setResult(test.getValue().join())
                        .build())
                .toList();
    }

    private SiteConfigTestResult run(GatewayTestJob test) {
        ProbeSteps steps = new ProbeSteps();
        Probe probe = probes.getOrDefault(
                test.getSection(), (values, user, same) -> same.fail("this gateway has no such test; upgrade it"));
        Future<ProbeSteps> running = threads.submit(() -> {
            probe.run(new ConfigValues(ConfigTexts.fromProto(test.getValuesList())), test.getUser(), steps);
            return steps;
        });
        try {
            running.get(Durations.toMillis(test.getTimeout()), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            LOG.debug("the test of {} failed", test.getSection(), e);
            steps.fail(Sockets.errorMessage(Objects.requireNonNullElse(e.getCause(), e)));
        } catch (TimeoutException e) {
            steps.fail("no response before the test's time limit");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            steps.fail("the gateway is stopping");
        } finally {
            running.cancel(true);
        }
        return toProto(steps.result());
    }

    private static SiteConfigTestResult toProto(ProbeSteps.Result result) {
        var message = SiteConfigTestResult.newBuilder().setUser(result.user()).addAllGroups(result.groups());
        for (ProbeSteps.Step step : result.steps()) {
            message.addStepsBuilder()
                    .setTitle(step.title())
                    .setFailed(step.isFailed())
                    .setDetail(step.detail());
        }
        return message.build();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
