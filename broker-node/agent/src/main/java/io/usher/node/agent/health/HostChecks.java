package io.usher.node.agent.health;

import io.usher.node.agent.config.AgentConfig;
import io.usher.node.process.BootClock;
import io.usher.node.telemetry.BuildVersion;
import io.usher.proto.v1.HostCheckResult;
import io.usher.proto.v1.HostCheckResult.Step;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The checks of one host, and the report for {@code usher host check}.
 *
 * @param features further parts of the report, by name; each may block
 */
public record HostChecks(HealthMonitor monitor, Map<String, Supplier<List<Step>>> features) {

    /** Shorter than the broker's timeout. */
    private static final long REPORT_MILLIS = 4_000;

    /**
     * What depends on the kind of host.
     *
     * @param features further parts of the report, by name; each may block
     */
    public record OfKind(List<HealthCheck> checks, Map<String, Supplier<List<Step>>> features) {}

    public static HostChecks ofThisMachine(AgentConfig.Health health, OfKind own, BootClock clock) {
        List<HealthCheck> checks = new ArrayList<>();
        if (!health.directories().isEmpty()) {
            checks.add(new MountCheck(Path.of("/"), health.directories()).check());
        }
        checks.addAll(own.checks());
        health.directories().forEach(directory -> checks.add(DiskCheck.of(directory, health.minFreeBytes())));
        health.program().ifPresent(program -> checks.add(ProgramCheck.of(program, health.interval())));
        HealthMonitor monitor = new HealthMonitor(checks, clock);
        // Users come with the first inventory, so that one has to know about the mounts.
        monitor.runFirst(MountCheck.NAME);
        return new HostChecks(monitor, own.features());
    }

    /** Runs everything now. Does not block. */
    public CompletionStage<HostCheckResult> report() {
        List<CompletableFuture<List<Step>>> parts = new ArrayList<>();
        monitor.runAll()
                .forEach((name, run) -> parts.add(inTime(name, run.thenApply(result -> List.of(step(name, result))))));
        parts.add(CompletableFuture.completedFuture(List.of(ok("agent version", BuildVersion.text()))));
        features.forEach(
                (name, part) -> parts.add(inTime(name, CompletableFuture.supplyAsync(part, HealthMonitor.THREADS))));
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> HostCheckResult.newBuilder()
                        .addAllSteps(parts.stream()
                                .flatMap(part -> part.join().stream())
                                .toList())
                        .build());
    }

    private static CompletableFuture<List<Step>> inTime(String name, CompletableFuture<List<Step>> steps) {
        Step late = warning(name, "no result within 4 seconds", "'usher host get' shows whether the host is unhealthy");
        return steps.completeOnTimeout(List.of(late), REPORT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static Step step(String name, CheckResult result) {
        Step.Builder step = ok(name, result.detail()).toBuilder();
        result.cause()
                .ifPresent(cause -> step.setResult(Step.Result.RESULT_FAILED).setCause(cause));
        return result.findings().getRestartNeeded() && result.cause().isEmpty()
                ? warning(name, result.detail(), "drain the host, and restart it when it is empty")
                : step.build();
    }

    static Step ok(String name, String detail) {
        return Step.newBuilder()
                .setName(name)
                .setResult(Step.Result.RESULT_OK)
                .setDetail(detail)
                .build();
    }

    static Step warning(String name, String detail, String remedy) {
        return ok(name, detail).toBuilder()
                .setResult(Step.Result.RESULT_WARNING)
                .setRemedy(remedy)
                .build();
    }
}
