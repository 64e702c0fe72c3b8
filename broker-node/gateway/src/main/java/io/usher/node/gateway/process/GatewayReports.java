package io.usher.node.gateway.process;

import com.google.common.util.concurrent.MoreExecutors;
import io.usher.client.CallFailedException;
import io.usher.client.SiteClient;
import io.usher.core.model.gateway.Gateway;
import io.usher.node.condition.Condition;
import io.usher.node.gateway.site.SignInChecks;
import io.usher.node.process.DaemonThreads;
import io.usher.node.wire.ConditionMessages;
import io.usher.proto.v1.GatewaySectionStatus;
import io.usher.proto.v1.GatewayServiceGrpc;
import io.usher.proto.v1.RegisterGatewayRequest;
import io.usher.proto.v1.VirtualIpStatus.State;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the site regularly that this gateway is running. A gateway serves users whether or not that succeeds. */
final class GatewayReports implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayReports.class);

    private static final Duration INTERVAL = Gateway.TIMEOUT.dividedBy(3);

    /** The brokers may be shutting down too, and must not delay the gateway for long. */
    private static final Duration LAST_REPORT_TIMEOUT = Duration.ofSeconds(2);

    private final SiteClient client;
    private final GatewayDescription description;
    private final SignInChecks checks;
    private final ScheduledExecutorService timer = DaemonThreads.timer("gateway-reports");
    private final Future<?> repeated;
    private volatile boolean isFailing;
    private State reportedState = State.STATE_NONE;
    private List<GatewaySectionStatus> reportedSections;
    private List<Condition> reportedConditions = List.of();

    GatewayReports(SiteClient client, GatewayDescription description, SignInChecks checks) {
        this.checks = checks;
        checks.start();
        this.client = client;
        this.description = description;
        this.reportedSections = description.sections();
        this.repeated =
                timer.scheduleAtFixedRate(() -> report(false, INTERVAL), 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        var _ = timer.scheduleWithFixedDelay(this::reportChange, 1, 1, TimeUnit.SECONDS);
    }

    /**
     * A move of the virtual IP, a setting that fails, or a condition is reported without waiting for the next interval.
     */
    private void reportChange() {
        State state = description.virtualIp().state();
        List<GatewaySectionStatus> sections = description.site().statuses();
        List<Condition> conditions = conditions();
        if (state != reportedState || !sections.equals(reportedSections) || !conditions.equals(reportedConditions)) {
            reportedConditions = conditions;
            reportedSections = sections;
            reportedState = state;
            report(false, INTERVAL);
        }
    }

    private List<Condition> conditions() {
        return Stream.concat(checks.conditions().stream(), description.virtualIp().fault().stream())
                .toList();
    }

    private void report(boolean stopping, Duration timeout) {
        try {
            RegisterGatewayRequest request = RegisterGatewayRequest.newBuilder()
                    .setGateway(description.read())
                    .setStopping(stopping)
                    .addAllConditions(conditions().stream()
                            .filter(any -> !stopping)
                            .map(ConditionMessages::toProto)
                            .toList())
                    .build();
            client.call(GatewayServiceGrpc.getRegisterGatewayMethod(), request, timeout);
            isFailing = false;
        } catch (CallFailedException e) {
            // Logged once, since every report fails while the brokers are away.
            if (!isFailing) {
                LOG.warn("cannot report to the site, so 'usher gateway list' may be out of date: {}", e.getMessage());
            }
            isFailing = true;
        } catch (RuntimeException e) {
            // The timer would silently make no further report.
            LOG.error("could not report to the site", e);
        }
    }

    /** Reports that the gateway is stopping, unless the site does not accept reports at present. */
    @Override
    public void close() {
        repeated.cancel(false);
        checks.close();
        // A report that is still under way would mark the gateway as up again.
        boolean isIdle = MoreExecutors.shutdownAndAwaitTermination(timer, LAST_REPORT_TIMEOUT);
        if (isIdle && !isFailing) {
            report(true, LAST_REPORT_TIMEOUT);
        }
    }
}
