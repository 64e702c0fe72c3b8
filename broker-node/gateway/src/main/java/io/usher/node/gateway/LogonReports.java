package io.usher.node.gateway;

import com.google.common.base.Throwables;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.util.Durations;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.usher.client.SiteClient;
import io.usher.proto.v1.HostHealthServiceGrpc;
import io.usher.proto.v1.LogonOutcome;
import io.usher.proto.v1.ReportLogonRequest;
import io.usher.proto.v1.ReportLogonResponse;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the outcomes of logons to the brokers, and counts them. Thread-safe. */
public final class LogonReports {
    private static final Logger LOG = LoggerFactory.getLogger(LogonReports.class);

    private static final int REMEMBERED_LOGONS = 10_000;
    private static final Duration MAX_DURATION = Duration.ofMinutes(10);

    private final SiteClient brokers;
    private final Counter outcomes;
    private final Histogram durations;

    /** Sessions and fences. A logon counts once, although a page can repeat its report. */
    private final Set<List<String>> counted = Collections.newSetFromMap(CacheBuilder.newBuilder()
            .maximumSize(REMEMBERED_LOGONS)
            .<List<String>, Boolean>build()
            .asMap());

    public LogonReports(SiteClient brokers, PrometheusRegistry registry) {
        this.brokers = brokers;
        this.outcomes = Counter.builder()
                .name("usher_gateway_logons")
                .help("Failed connections to hosts, and successful logons to new sessions in browser tabs.")
                .labelNames("outcome")
                .register(registry);
        this.durations = Histogram.builder()
                .name("usher_portal_logon_duration_seconds")
                .help("Time from click to picture of new sessions in browser tabs, without any wait in the queue.")
                .classicOnly()
                .classicUpperBounds(0.5, 1, 2, 3, 5, 10, 20, 30, 60, 120)
                .register(registry);
    }

    /** Tells a host that accepts no connection from a later failure, and from a gateway that has no sockets left. */
    public static LogonOutcome outcomeOf(Throwable failure) {
        boolean isUnreachable = Throwables.getCausalChain(failure).stream()
                .anyMatch(cause -> cause instanceof ConnectException
                        || cause instanceof NoRouteToHostException
                        || cause instanceof UnknownHostException);
        return isUnreachable ? LogonOutcome.LOGON_OUTCOME_UNREACHABLE : LogonOutcome.LOGON_OUTCOME_NO_RESPONSE;
    }

    /** Reports a failure. The response is empty if no broker has taken the report. */
    public CompletionStage<ReportLogonResponse> failed(
            String session, String fence, LogonOutcome outcome, String detail) {
        ReportLogonRequest request =
                request(session, fence, outcome).setDetail(detail).build();
        return send(request)
                .thenCompose(
                        response -> response.getEnding() ? send(request) : CompletableFuture.completedFuture(response))
                .thenApply(response -> {
                    LogonOutcome found = response.getDenied() ? LogonOutcome.LOGON_OUTCOME_DENIED : outcome;
                    if (countOnce(session, fence, found)) {
                        LOG.info("logon failed session={} outcome={}: {}", session, label(found), detail);
                    }
                    return response;
                });
    }

    /** Reports the time from click to picture of a new session. */
    public CompletionStage<?> succeeded(String session, String fence, Duration duration) {
        if (!countOnce(session, fence, LogonOutcome.LOGON_OUTCOME_SUCCEEDED)) {
            return CompletableFuture.completedFuture(null);
        }
        long millis = Math.min(duration.toMillis(), MAX_DURATION.toMillis());
        durations.observe(millis / 1000.0);
        return send(request(session, fence, LogonOutcome.LOGON_OUTCOME_SUCCEEDED)
                .setDuration(Durations.fromMillis(millis))
                .build());
    }

    private boolean countOnce(String session, String fence, LogonOutcome outcome) {
        boolean isFirst = counted.add(List.of(session, fence));
        if (isFirst) {
            outcomes.labelValues(label(outcome)).inc();
        }
        return isFirst;
    }

    private static String label(LogonOutcome outcome) {
        return outcome.name().substring("LOGON_OUTCOME_".length()).toLowerCase(Locale.ROOT);
    }

    private static ReportLogonRequest.Builder request(String session, String fence, LogonOutcome outcome) {
        return ReportLogonRequest.newBuilder()
                .setSession(session)
                .setFence(fence)
                .setOutcome(outcome);
    }

    private CompletionStage<ReportLogonResponse> send(ReportLogonRequest request) {
        return brokers.callAsync(HostHealthServiceGrpc.getReportLogonMethod(), request)
                .exceptionally(cause -> {
                    LOG.warn(
                            "could not report the logon of session={}: {}",
                            request.getSession(),
                            CallFailures.message(cause));
                    return ReportLogonResponse.getDefaultInstance();
                });
    }
}
