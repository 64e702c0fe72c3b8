package io.usher.node.enrollment;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.protobuf.ByteString;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.usher.node.config.Address;
import io.usher.node.enrollment.EnrollmentClient.JoinRequest;
import io.usher.node.enrollment.EnrollmentClient.Joined;
import io.usher.node.pki.Holder;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.Succession;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.tls.CertificateExpiry;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.wire.KnownBrokersFile;
import io.usher.node.wire.SiteHeader;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.JoinToken.Purpose;
import io.usher.proto.v1.RoleServiceGrpc;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Enrolls a machine that may have joined before, and tells what its present certificate is still good for. */
public record MachineEnrollment(JoinTokenText token, TlsDirectory directory) {

    private static final Duration ANSWER = Duration.ofSeconds(10);
    private static final String FIRST = "joined ";
    private static final String AGAIN = "rejoined ";
    private static final Logger LOG = LoggerFactory.getLogger(MachineEnrollment.class);

    private boolean isBroker() {
        return token.purpose() == Purpose.PURPOSE_BROKER;
    }

    private Path certificate() {
        return isBroker() ? directory.apiCertificate() : directory.clientCertificate();
    }

    /**
     * Whether the machine trusts the CA of another site. A host or gateway may have missed a rotation, so for them the
     * name of the CA is enough; a broker has that CA's keys and its site's data.
     */
    public boolean isOfAnotherSite() throws IOException {
        if (!Files.exists(directory.authority()) || trustsTheSite()) {
            return false;
        }
        return isBroker() || authorities().stream().noneMatch(known -> Succession.isOfSite(known, token.site()));
    }

    private List<X509Certificate> authorities() throws IOException {
        return PemFiles.readCertificates(directory.authority());
    }

    private boolean trustsTheSite() throws IOException {
        return authorities().stream()
                .map(SiteAuthority::fingerprint)
                .map(ByteString::copyFrom)
                .anyMatch(token.authoritySha256()::equals);
    }

    /** The name in the present certificate; empty if there is none that can be read. */
    public Optional<String> name() {
        return Holder.nameIn(certificate());
    }

    /**
     * Whether the machine has a certificate that no longer works: it is damaged, expired or revoked, or its CA was
     * replaced. Asks the site, and returns false if no broker answers.
     */
    public boolean isLockedOut(Instant now) {
        if (!Files.exists(certificate())) {
            return false;
        }
        try {
            CertificateExpiry.requireValid(certificate(), now);
            return !trustsTheSite() || (!isBroker() && isRefused());
        } catch (IOException e) {
            LOG.debug("cannot use {}", certificate(), e);
            return true;
        }
    }

    private boolean isRefused() throws IOException {
        ChannelCredentials credentials = TlsChannelCredentials.newBuilder()
                .trustManager(new SiteRecognition(token.authoritySha256()))
                .keyManager(ReloadedTls.key(certificate(), directory.clientKey()))
                .build();
        for (Address broker : token.brokers()) {
            ManagedChannel channel = Grpc.newChannelBuilderForAddress(broker.host(), broker.port(), credentials)
                    .userAgent("usher-join")
                    .intercept(SiteHeader.naming(token.site()))
                    .build();
            try {
                var _ = RoleServiceGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(ANSWER.toMillis(), TimeUnit.MILLISECONDS)
                        .getCaller(GetCallerRequest.getDefaultInstance());
                return false;
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Status.Code.UNAUTHENTICATED
                        || EnrollmentClient.reason(e.getStatus()).contains("Received fatal alert")) {
                    return true;
                }
                LOG.debug("broker {} did not say whether it accepts {}", broker, certificate(), e);
            } finally {
                channel.shutdownNow();
            }
        }
        return false;
    }

    /** Whether the machine last joined with another token. False if its directory has no note of a token. */
    public boolean hasNewToken() throws IOException {
        return noted().filter(line -> !line.endsWith(tokenSha256())).isPresent();
    }

    /** Whether this token has ended a lockout, so that a repeated command goes on with that. */
    public boolean hasRejoined() throws IOException {
        return noted().equals(Optional.of(AGAIN + tokenSha256()));
    }

    private Optional<String> noted() throws IOException {
        return Files.exists(note())
                ? Optional.of(
                        Files.readString(note(), StandardCharsets.ISO_8859_1).strip())
                : Optional.empty();
    }

    private Path note() {
        return directory.path().resolve("join-token.sha256");
    }

    private String tokenSha256() {
        return Hashing.sha256().hashString(token.text(), StandardCharsets.UTF_8).toString();
    }

    /** Gets a certificate for the key that the machine has, or for its first one. */
    public Joined join(JoinRequest request, Duration limit) throws IOException, InterruptedException {
        Joined joined = new EnrollmentClient(token, directory.path()).join(request, limit);
        PemFiles.replace(note(), FIRST + tokenSha256() + "\n");
        return joined;
    }

    /**
     * Gets a certificate for a host or gateway that is locked out. It takes a new key, since a revoked one may have
     * been stolen, unless the name still belongs to the present key.
     */
    public Joined rejoin(JoinRequest request, Duration limit) throws IOException, InterruptedException {
        // Kept after a failure: the site may have recorded the new key already.
        TlsDirectory next = new TlsDirectory(
                directory.path().resolveSibling(directory.path().getFileName() + ".new"));
        Joined joined;
        try {
            joined = new EnrollmentClient(token, next.path()).join(request, limit);
            PemFiles.replace(directory.authority(), Files.readString(next.authority()));
            PemFiles.replaceSecret(directory.clientKey(), Files.readString(next.clientKey()));
            PemFiles.replace(directory.clientCertificate(), Files.readString(next.clientCertificate()));
        } catch (EnrollmentException e) {
            if (e.status().getCode() != Status.Code.ALREADY_EXISTS) {
                throw e;
            }
            joined = new EnrollmentClient(token, directory.path()).join(request, limit);
        }
        // The brokers in its configuration may have been replaced meanwhile.
        KnownBrokersFile.in(directory)
                .keep(joined.brokers().stream().map(Address::toString).toList());
        PemFiles.replace(note(), AGAIN + tokenSha256() + "\n");
        MoreFiles.deleteRecursively(next.path());
        return joined;
    }
}
