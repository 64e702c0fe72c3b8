package io.usher.node.gateway.agentless;

import com.google.common.base.Throwables;
import io.usher.client.SiteClient;
import io.usher.node.agent.health.CheckResult;
import io.usher.node.agent.health.HealthCheck;
import io.usher.node.config.Address;
import io.usher.node.process.BootClock;
import io.usher.node.process.DaemonThreads;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.HealthProblem;
import io.usher.proto.v1.HostIdentity;
import io.usher.proto.v1.HostIdentityServiceGrpc;
import io.usher.proto.v1.HostTrust;
import io.usher.proto.v1.HostTrust.Proof;
import io.usher.proto.v1.ReportHostIdentityRequest;
import io.usher.proto.v1.ReportHostIdentityResponse;
import io.usher.proto.v1.ReportHostIdentityResponse.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares an agentless host with its recorded identity, regularly and before each connection. Thread-safe. */
final class IdentityCheck {

    private static final Logger LOG = LoggerFactory.getLogger(IdentityCheck.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Duration HEALTH_INTERVAL = Duration.ofSeconds(1);

    /** At most one for each host. */
    private static final Executor THREADS = Executors.newCachedThreadPool(DaemonThreads.numbered("host-identity"));

    private final ListedHost host;
    private final IdentityProbe probe;
    private final SiteClient brokers;
    private final BootClock clock;

    private volatile Optional<HostTrust> recorded = Optional.empty();
    private volatile boolean isUntrusted;
    private CompletableFuture<Verdict> latest = CompletableFuture.completedFuture(Verdict.VERDICT_UNSPECIFIED);
    private Duration due = Duration.ZERO;

    IdentityCheck(ListedHost host, IdentityProbe probe, SiteClient brokers, BootClock clock) {
        this.host = host;
        this.probe = probe;
        this.brokers = brokers;
        this.clock = clock;
    }

    /** Takes the latest {@link ListedHost#trust}, and probes the host if that has changed or a probe is due. */
    synchronized void update(Optional<HostTrust> trust) {
        if (!trust.equals(recorded)) {
            recorded = trust;
            due = Duration.ZERO;
        }
        if (clock.sinceBoot().compareTo(due) >= 0) {
            var _ = verify();
        }
    }

    /** Probes the host now. Concurrent callers share one probe, and one that fails trusts nobody. */
    synchronized CompletionStage<Verdict> verify() {
        if (recorded.isEmpty()) {
            return CompletableFuture.completedFuture(Verdict.VERDICT_TRUSTED);
        }
        if (latest.isDone()) {
            HostTrust trust = recorded.get();
            due = clock.sinceBoot().plus(INTERVAL);
            latest = CompletableFuture.completedFuture(trust)
                    .thenComposeAsync(this::compare, THREADS)
                    .thenApply(verdict -> {
                        isUntrusted = verdict == Verdict.VERDICT_UNTRUSTED;
                        return verdict;
                    })
                    .exceptionally(cause -> {
                        LOG.warn(
                                "could not verify host={}: {}",
                                host.id(),
                                Sockets.errorMessage(Throwables.getRootCause(cause)));
                        return Verdict.VERDICT_UNTRUSTED;
                    });
        }
        return latest;
    }

    /** An unchanged host needs no broker, so that users can connect during a failover. */
    private CompletionStage<Verdict> compare(HostTrust trust) {
        Address server = Address.parse(host.address());
        try {
            HostIdentity seen = probe.identity(server);
            if (trust.hasTrusted() && !trust.hasPresented() && seen.equals(trust.getTrusted())) {
                return CompletableFuture.completedFuture(Verdict.VERDICT_TRUSTED);
            }
            ReportHostIdentityRequest report = ReportHostIdentityRequest.newBuilder()
                    .setName("hosts/" + host.id())
                    .setIdentity(seen)
                    .setProof(probe.isIssuedByCa(server, seen) ? Proof.PROOF_CA : Proof.PROOF_NONE)
                    .build();
            return brokers.callAsync(HostIdentityServiceGrpc.getReportHostIdentityMethod(), report)
                    .thenApply(ReportHostIdentityResponse::getVerdict);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Reads the latest verdict. A host that awaits Kerberos passes, because only a logon can prove it. */
    HealthCheck healthCheck() {
        CheckResult untrusted = CheckResult.failed(
                HealthProblem.Cause.CAUSE_UNTRUSTED_IDENTITY,
                "its certificate, or its lack of TLS or NLA, is not trusted");
        return new HealthCheck(
                "identity",
                HEALTH_INTERVAL,
                untrusted,
                () -> isUntrusted && recorded.isPresent() ? untrusted : CheckResult.passed("not refused"));
    }
}
