package io.usher.node.enrollment;

import com.google.protobuf.ByteString;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.usher.node.config.Address;
import io.usher.node.config.ClientTls;
import io.usher.node.pki.CertificateRequest;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Renewal;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.wire.SiteHeader;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.RenewCertificateRequest;
import io.usher.proto.v1.RenewCertificateResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the certificate of an agent, a gateway or a person, by showing it to a broker while it is valid. The key stays
 * the same, and programs that use the files take the new certificate by themselves. Thread-safe.
 */
public final class CertificateRenewal {

    private static final Duration TIME = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofHours(1);
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);

    private final TlsDirectory directory;
    private final List<Address> brokers;
    private final Optional<String> site;

    /** @param site id of the site; empty for the only one that the brokers serve */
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

    /** Looks every hour, for as long as the process lives. */
    public void repeat() {
        hourly("certificate-renewal", this::tryOnce);
    }

    static void hourly(String threadName, Runnable task) {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(work -> {
            Thread renewing = new Thread(work, threadName);
            renewing.setDaemon(true);
            return renewing;
        });
        var unused = thread.scheduleWithFixedDelay(task, 0, PAUSE.toSeconds(), TimeUnit.SECONDS);
    }

    /** Renews the certificate if it is time. A failure is logged: the certificate is good for a while. */
    public void tryOnce() {
        try {
            if (renewIfDue(Instant.now())) {
                LOG.info("renewed the certificate {}", directory.clientCertificate());
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot renew the certificate {}: {}", directory.clientCertificate(), e.getMessage());
        }
    }

    /**
     * Renews the certificate in the last third of its time.
     *
     * @return whether there is a new one
     * @throws IOException when no broker issues it, or a file cannot be read or written
     */
    public boolean renewIfDue(Instant now) throws IOException {
        if (!Renewal.isDue(directory.clientCertificate(), now)) {
            return false;
        }
        RenewCertificateRequest request = RenewCertificateRequest.newBuilder()
                .setCertificateRequest(ByteString.copyFrom(CertificateRequest.of(OwnKeys.in(directory.clientKey()))))
                .build();
        ChannelCredentials credentials = TlsChannelCredentials.newBuilder()
                .trustManager(ReloadedTls.trust(directory.authority()))
                .keyManager(ReloadedTls.key(directory.clientCertificate(), directory.clientKey()))
                .build();
        StringBuilder failures = new StringBuilder();
        for (Address broker : brokers) {
            try {
                RenewCertificateResponse response = ask(broker, credentials, request);
                PemFiles.replace(directory.authority(), response.getAuthority());
                PemFiles.replace(directory.clientCertificate(), response.getCertificate());
                return true;
            } catch (StatusRuntimeException e) {
                failures.append("; broker ").append(broker).append(": ").append(EnrollmentClient.reason(e.getStatus()));
            }
        }
        throw new IOException("no broker renews it" + failures);
    }

    private RenewCertificateResponse ask(
            Address broker, ChannelCredentials credentials, RenewCertificateRequest request) {
        var builder = Grpc.newChannelBuilderForAddress(broker.host(), broker.port(), credentials)
                .userAgent("usher-renewal");
        site.ifPresent(id -> builder.intercept(SiteHeader.naming(id)));
        ManagedChannel channel = builder.build();
        try {
            return EnrollmentServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(TIME.toMillis(), TimeUnit.MILLISECONDS)
                    .renewCertificate(request);
        } finally {
            channel.shutdownNow();
        }
    }
}
