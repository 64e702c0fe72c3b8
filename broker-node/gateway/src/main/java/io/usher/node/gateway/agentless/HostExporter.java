package io.usher.node.gateway.agentless;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.NameForm;
import io.usher.node.agent.load.LoadSample;
import io.usher.node.agent.session.LoggedOnUsers;
import io.usher.node.agent.session.ProxiedSessions;
import io.usher.proto.v1.HostCheckResult.Step;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the sessions and the load of one host up to date from its windows_exporter. Thread-safe. */
final class HostExporter {

    private static final Logger LOG = LoggerFactory.getLogger(HostExporter.class);

    /** Consecutive failures after which the last report no longer counts. */
    private static final int MAX_FAILURES = 3;

    private static final int MAX_PROBLEM_LENGTH = 256;

    private final HostId host;
    private final Supplier<CompletableFuture<ExporterReport>> reader;
    private final ProxiedSessions sessions;
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private Optional<ExporterReport> latest = Optional.empty();
    private String problem = "no response yet";
    private int cpuPermille;
    private int failures;
    private int unmatched;
    private boolean isStopped;

    HostExporter(HostId host, Supplier<CompletableFuture<ExporterReport>> reader, ProxiedSessions sessions) {
        this.host = host;
        this.reader = reader;
        this.sessions = sessions;
    }

    /** Requests a report unless a request is running. Completes when the result has been applied. */
    synchronized CompletableFuture<Void> poll(NameForm names) {
        if (running.isDone()) {
            Instant asOf = Instant.now();
            running = reader.get()
                    .thenAccept(report -> apply(report, asOf, names))
                    .exceptionally(failure -> {
                        failed(Objects.requireNonNullElse(failure.getCause(), failure));
                        return null;
                    });
        }
        return running;
    }

    private synchronized void apply(ExporterReport report, Instant asOf, NameForm names) {
        if (isStopped) {
            return;
        }
        unmatched = sessions.reconcile(new LoggedOnUsers(report.users(), asOf), names);
        if (latest.isEmpty()) {
            LOG.info("reading sessions and load of host={} from windows_exporter", host);
        }
        cpuPermille = latest.map(
                        earlier -> report.cpu().permilleSince(earlier.cpu()).orElse(cpuPermille))
                .orElse(0);
        latest = Optional.of(report);
        failures = 0;
    }

    private synchronized void failed(Throwable cause) {
        // The HTTP library quotes what the host has sent.
        String message = CharMatcher.javaIsoControl()
                .replaceFrom(Objects.requireNonNullElse(cause.getMessage(), cause.toString()), ' ');
        problem = Ascii.truncate(message, MAX_PROBLEM_LENGTH, "...");
        LOG.debug("could not read windows_exporter of host={}", host, cause);
        if (failures < MAX_FAILURES && ++failures == MAX_FAILURES) {
            LOG.warn("cannot read windows_exporter of host={}, so its sessions are estimated: {}", host, problem);
            latest = Optional.empty();
            sessions.fallBackToEstimate();
        }
    }

    /** Returns to estimates, and ignores a report that is still under way. */
    synchronized void stop() {
        isStopped = true;
        sessions.fallBackToEstimate();
    }

    HostId host() {
        return host;
    }

    synchronized boolean isUp() {
        return latest.isPresent();
    }

    /** Returns the measured load, or else the fallback. An agent check can drain the host in both cases. */
    synchronized LoadSample loadOr(LoadSample fallback) {
        return latest.map(report -> new LoadSample(
                        cpuPermille,
                        report.memoryUsedBytes(),
                        report.memoryTotalBytes(),
                        report.cpu().processors(),
                        List.of(),
                        fallback.draining(),
                        0))
                .orElse(fallback);
    }

    /** Returns its line of {@code usher host check}. */
    synchronized Step status() {
        Step.Builder step = Step.newBuilder().setName("windows_exporter").setResult(Step.Result.RESULT_WARNING);
        if (latest.isEmpty()) {
            step.setDetail(problem).setRemedy("sessions are estimated until the gateway can read it");
        } else if (unmatched > 0) {
            step.setDetail("sessions that match none of its users: " + unmatched)
                    .setRemedy("those are estimated; user names in Usher should be the Windows account names");
        } else {
            step.setResult(Step.Result.RESULT_OK)
                    .setDetail("users logged on: " + latest.get().users().size());
        }
        return step.build();
    }
}
