package io.usher.node.enrollment;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.usher.node.pki.AuthorityBundle;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Succession;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.process.DaemonThreads;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.wire.BrokerConnections;
import io.usher.proto.v1.CertificateAuthorityServiceGrpc;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.FollowRotationRequest;
import io.usher.proto.v1.FollowRotationResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the files of an agent, a gateway or a person in step with the rotations of the site's CA. */
public final class RotationFollower {

    /** For one call. */
    public static final Duration TIME = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final Duration PAUSE_WHILE_ROTATING = Duration.ofSeconds(2);
    /** Each renewal is a command in the log, also one that is refused. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(RotationFollower.class);

    private final TlsDirectory directory;
    private final Site site;

    /** Calls any broker, over the connections that the program has anyway. */
    public interface Site {

        /** Throws an unchecked exception if no broker serves the call. */
        <Q extends Message, A extends Message> A call(MethodDescriptor<Q, A> method, Q request, Duration timeout);
    }

    public RotationFollower(TlsDirectory directory, Site site) {
        this.directory = directory;
        this.site = site;
    }

    /** Calls over a connection that is open already, so that a host needs no second one. */
    public static Site over(BrokerConnections connections) {
        return new Site() {
            @Override
            public <Q extends Message, A extends Message> A call(
                    MethodDescriptor<Q, A> method, Q request, Duration timeout) {
                return ClientCalls.blockingUnaryCall(
                        connections.anyOpen().orElseThrow(Status.UNAVAILABLE::asRuntimeException),
                        method,
                        CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS),
                        request);
            }
        };
    }

    /** Follows for as long as the process lives. */
    void repeat() {
        repeatAfter(PAUSE_WHILE_ROTATING, DaemonThreads.timer("ca-rotation"));
    }

    private void repeatAfter(Duration pause, ScheduledExecutorService thread) {
        var _ = thread.schedule(() -> repeatAfter(tryOnce(), thread), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Does what the site asks for. A failure is logged: a rotation waits for this holder.
     *
     * @return when to ask again
     */
    public Duration tryOnce() {
        FollowRotationResponse asked;
        try {
            asked = ask();
        } catch (IOException | RuntimeException e) {
            // The program reports by itself that it has no broker.
            LOG.debug("cannot ask whether the site rotates its CA", e);
            return PAUSE;
        }
        try {
            follow(asked);
            return asked.getRotating() ? PAUSE_WHILE_ROTATING : PAUSE;
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot update the certificates in {}: {}", directory.path(), e.getMessage());
            return asked.getRotating() ? PAUSE : PAUSE_AFTER_FAILURE;
        }
    }

    private FollowRotationResponse ask() throws IOException {
        FollowRotationRequest.Builder request = FollowRotationRequest.newBuilder()
                .setClockTime(Timestamp.newBuilder().setSeconds(Instant.now().getEpochSecond()));
        if (Files.exists(directory.clientCertificate())) {
            List<X509Certificate> chain =
                    AuthorityBundle.read(directory.clientCertificate()).certificates();
            request.setAuthoritySha256(Succession.sha256(chain.get(chain.size() - 1)));
        }
        return site.call(CertificateAuthorityServiceGrpc.getFollowRotationMethod(), request.build(), TIME);
    }

    private void follow(FollowRotationResponse asked) throws IOException {
        if (asked.getRenew() && Files.exists(directory.clientKey())) {
            CertificateRenewal.save(
                    directory,
                    site.call(
                            EnrollmentServiceGrpc.getRenewCertificateMethod(),
                            CertificateRenewal.request(directory),
                            TIME));
            ReloadedTls.reloadAll();
            LOG.info("renewed the certificate {}, as the site asked", directory.clientCertificate());
            if (asked.getRotating()) {
                // Tells the site that the files are written.
                ask();
            }
        } else if (isOtherThanTrusted(asked.getAuthority())) {
            PemFiles.replace(directory.authority(), asked.getAuthority());
            ReloadedTls.reloadAll();
            LOG.info("updated the site's CA in {}", directory.authority());
        }
    }

    /** A login without the file trusts the CAs of the JDK. */
    private boolean isOtherThanTrusted(String authorities) throws IOException {
        return !authorities.isEmpty()
                && Files.exists(directory.authority())
                && !authorities.equals(Files.readString(directory.authority(), StandardCharsets.ISO_8859_1));
    }
}
