package io.usher.node.enrollment;

import com.google.protobuf.ByteString;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.usher.node.config.Address;
import io.usher.node.config.ClientTls;
import io.usher.node.pki.CertificateRequest;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Renewal;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.process.DaemonThreads;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.wire.KnownBrokersFile;
import io.usher.node.wire.SiteHeader;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.RenewCertificateRequest;
import io.usher.proto.v1.RenewCertificateResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the certificate of an agent, a gateway or a person by presenting it to a broker; that of a machine also after
 * it has expired. The key stays the same, and programs that use the files reload it automatically. Thread-safe.
 */
public final class CertificateRenewal {

    /** A command waits for the renewal. */
    private static final Duration TIME_OF_PEOPLE = Duration.ofSeconds(2);
    /** A machine that has just booted is slow, and so is a site whose machines all boot at once. */
    private static final Duration TIME_OF_MACHINES = Duration.ofSeconds(15);

    private static final Duration PAUSE = Duration.ofHours(1);
    /** Short, because a machine that was suspended may wake up with an expired certificate. */
    private static final Duration BETWEEN_CHECKS = Duration.ofMinutes(1);
    /** After a long outage, the network or the brokers may come up later than this machine. */
    private static final Duration WHILE_EXPIRED = Duration.ofSeconds(10);

    private static final Duration WHILE_REFUSED = Duration.ofMinutes(5);
    private static final Set<Status.Code> REFUSALS =
            Set.of(Status.Code.UNAUTHENTICATED, Status.Code.FAILED_PRECONDITION);
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);

    private final TlsDirectory directory;
    private final List<Address> brokers;
    private final Optional<String> site;

    /**
     * Creates the renewal of the certificate in a directory.
     *
     * @param brokers are asked after those that the program has learned and saved there
     * @param site id of the site; empty for the only one that the brokers serve
     */
    public CertificateRenewal(Path directory, List<Address> brokers, Optional<String> site) {
        this.directory = new TlsDirectory(directory);
        this.brokers = List.copyOf(brokers);
        this.site = site;
    }

    /** Returns the renewal of a program's certificate; empty where the program has none, or one from elsewhere. */
    public static Optional<CertificateRenewal> of(
            Optional<ClientTls> tls, List<Address> brokers, Optional<String> site) {
        return tls.filter(ClientTls::isRenewed)
                .map(files -> Objects.requireNonNull(
                        files.files().certificate().toAbsolutePath().getParent()))
                .map(directory -> new CertificateRenewal(directory, brokers, site));
    }

    /** Keeps the certificate valid, and follows the rotations of the site's CA, for as long as the process lives. */
    public void repeat(RotationFollower.Site connected) {
        new RotationFollower(directory, connected).repeat();
        repeatAfter(Duration.ZERO, DaemonThreads.timer("certificate-renewal"));
    }

    private void repeatAfter(Duration pause, ScheduledExecutorService thread) {
        var _ = thread.schedule(() -> repeatAfter(tryOnce(), thread), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Runs a task every hour for as long as the process lives. */
    public static void hourly(String threadName, Runnable task) {
        var _ = DaemonThreads.timer(threadName).scheduleWithFixedDelay(task, 0, PAUSE.toSeconds(), TimeUnit.SECONDS);
    }

    /**
     * Renews the certificate if it is time. A failure is logged.
     *
     * @return when to check again
     */
    public Duration tryOnce() {
        Instant now = Instant.now();
        boolean hasExpired = false;
        try {
            hasExpired = hasExpired(present(), now);
            if (renewIfDue(now)) {
                ReloadedTls.reloadAll();
                LOG.info("renewed the certificate {}", directory.clientCertificate());
            }
            return BETWEEN_CHECKS;
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot renew the certificate {}: {}", directory.clientCertificate(), e.getMessage());
            if (!hasExpired) {
                return PAUSE;
            }
            return e instanceof EnrollmentException ? WHILE_REFUSED : WHILE_EXPIRED;
        }
    }

    private X509Certificate present() throws IOException {
        return PemFiles.readCertificates(directory.clientCertificate()).get(0);
    }

    private static boolean hasExpired(X509Certificate certificate, Instant now) {
        return now.isAfter(certificate.getNotAfter().toInstant());
    }

    /**
     * Renews the certificate in the last third of its lifetime, or later.
     *
     * @return whether there is a new one
     * @throws EnrollmentException when the site refuses; says what to do
     * @throws IOException when no broker answers, or a file cannot be read or written
     */
    public boolean renewIfDue(Instant now) throws IOException {
        if (!Renewal.isDue(directory.clientCertificate(), now)) {
            return false;
        }
        X509Certificate present = present();
        RenewCertificateRequest.Builder request = request(directory).toBuilder();
        TlsChannelCredentials.Builder credentials =
                TlsChannelCredentials.newBuilder().trustManager(ReloadedTls.trust(directory.authority()));
        try {
            if (hasExpired(present, now)) {
                request.setExpiredCertificate(ByteString.copyFrom(present.getEncoded()));
            } else {
                credentials.keyManager(ReloadedTls.key(directory.clientCertificate(), directory.clientKey()));
            }
            save(directory, ask(credentials.build(), request.build(), Holder.of(present)));
            return true;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read " + directory.clientCertificate(), e);
        }
    }

    private RenewCertificateResponse ask(ChannelCredentials credentials, RenewCertificateRequest request, Holder holder)
            throws IOException {
        StringBuilder failures = new StringBuilder("no broker renewed it");
        Optional<Status> refusal = Optional.empty();
        Duration time = holder.units().contains(SiteAuthority.USERS) ? TIME_OF_PEOPLE : TIME_OF_MACHINES;
        for (Address broker : allBrokers()) {
            try {
                return ask(broker, credentials, request, time);
            } catch (StatusRuntimeException e) {
                failures.append("; broker ").append(broker).append(": ").append(EnrollmentClient.reason(e.getStatus()));
                // The next broker is asked all the same: a refusal can be this broker's alone.
                if (REFUSALS.contains(e.getStatus().getCode())) {
                    refusal = Optional.of(e.getStatus());
                }
            }
        }
        if (refusal.isPresent()) {
            throw new EnrollmentException(failures + "; to get back in, " + holder.howToJoinAgain(), refusal.get());
        }
        throw new IOException(
                failures + "; if the site has other brokers or another CA now, " + holder.howToJoinAgain());
    }

    private List<Address> allBrokers() {
        return Stream.concat(KnownBrokersFile.in(directory).addresses().stream(), brokers.stream())
                .distinct()
                .toList();
    }

    static RenewCertificateRequest request(TlsDirectory directory) throws IOException {
        return RenewCertificateRequest.newBuilder()
                .setCertificateRequest(ByteString.copyFrom(CertificateRequest.of(OwnKeys.in(directory.clientKey()))))
                .build();
    }

    /** The certificate is written last: a rotation takes it as proof that the new CA is trusted. */
    static void save(TlsDirectory directory, RenewCertificateResponse response) throws IOException {
        PemFiles.replace(directory.authority(), response.getAuthority());
        PemFiles.replace(directory.clientCertificate(), response.getCertificate());
    }

    private RenewCertificateResponse ask(
            Address broker, ChannelCredentials credentials, RenewCertificateRequest request, Duration time) {
        var builder = Grpc.newChannelBuilderForAddress(broker.host(), broker.port(), credentials)
                .userAgent("usher-renewal");
        site.ifPresent(id -> builder.intercept(SiteHeader.naming(id)));
        ManagedChannel channel = builder.build();
        try {
            return EnrollmentServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(time.toMillis(), TimeUnit.MILLISECONDS)
                    .renewCertificate(request);
        } finally {
            channel.shutdownNow();
        }
    }
}
