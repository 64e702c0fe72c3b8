package io.usher.node.gateway.acme;

import com.google.protobuf.ByteString;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.usher.client.CallFailedException;
import io.usher.client.SiteClient;
import io.usher.node.gateway.CallFailures;
import io.usher.node.pki.ChallengeCertificate;
import io.usher.node.pki.Credentials;
import io.usher.node.rdp.AcmeResponder;
import io.usher.proto.v1.AcmeChallenge;
import io.usher.proto.v1.AcmeServiceGrpc;
import io.usher.proto.v1.CreateAcmeChallengeRequest;
import io.usher.proto.v1.DeleteAcmeChallengeRequest;
import io.usher.proto.v1.GetAcmeChallengeRequest;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The challenges that the site keeps, so that a validation may arrive at any portal. Thread-safe. */
public final class SiteChallenges implements AcmeResponder {
    private static final Logger LOG = LoggerFactory.getLogger(SiteChallenges.class);

    /** CAs wait about ten seconds for a handshake. */
    private static final Duration LOOKUP = Duration.ofSeconds(5);

    /** Brokers that start with the gateway need some time. */
    private static final Duration CHANGE = Duration.ofSeconds(30);

    private static final long PAUSE_MILLIS = 1_000;

    private final SiteClient brokers;
    private final List<String> names;
    private volatile List<String> namesOfSite = List.of();

    /** @param names of this portal. It answers for no others, so one portal cannot get a certificate for another's. */
    public SiteChallenges(SiteClient brokers, Collection<String> names) {
        this.brokers = brokers;
        this.names = List.copyOf(names);
    }

    /** Also answers for the names that an administrator has given to all portals. */
    void setNamesOfSite(List<String> shared) {
        namesOfSite = List.copyOf(shared);
    }

    @Override
    public CompletionStage<Optional<SSLContext>> challenge(String name) {
        if (Stream.concat(names.stream(), namesOfSite.stream()).noneMatch(name::equalsIgnoreCase)) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        GetAcmeChallengeRequest request =
                GetAcmeChallengeRequest.newBuilder().setDnsName(name).build();
        return brokers.callAsync(AcmeServiceGrpc.getGetAcmeChallengeMethod(), request, LOOKUP)
                .thenApplyAsync(found ->
                        found.hasChallenge() ? Optional.of(presenting(found.getChallenge())) : Optional.empty());
    }

    private static SSLContext presenting(AcmeChallenge challenge) {
        try {
            Credentials shown = ChallengeCertificate.of(
                    challenge.getDnsName(), challenge.getDigest().toByteArray(), Instant.now());
            AdvancedTlsX509KeyManager manager = new AdvancedTlsX509KeyManager();
            manager.updateIdentityCredentials(new X509Certificate[] {shown.certificate()}, shown.key());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {manager}, new TrustManager[0], null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot make the certificate of a challenge", e);
        }
    }

    /** Stores a challenge. Waits while another gateway has its turn for the name, until interrupted. */
    void create(String name, byte[] digest) throws IOException, InterruptedException {
        CreateAcmeChallengeRequest request = CreateAcmeChallengeRequest.newBuilder()
                .setChallenge(message(name, digest))
                .build();
        try {
            while (!brokers.call(AcmeServiceGrpc.getCreateAcmeChallengeMethod(), request, CHANGE)
                    .getStored()) {
                Thread.sleep(PAUSE_MILLIS + ThreadLocalRandom.current().nextLong(PAUSE_MILLIS));
            }
        } catch (CallFailedException e) {
            throw new IOException("the site does not store the challenge: " + CallFailures.message(e), e);
        }
    }

    /** Ends the turn of this gateway. */
    void delete(String name, byte[] digest) {
        DeleteAcmeChallengeRequest request = DeleteAcmeChallengeRequest.newBuilder()
                .setChallenge(message(name, digest))
                .build();
        try {
            var _ = brokers.call(AcmeServiceGrpc.getDeleteAcmeChallengeMethod(), request, CHANGE);
        } catch (CallFailedException e) {
            LOG.info("the challenge of {} stays until it expires: {}", name, CallFailures.message(e));
        }
    }

    private static AcmeChallenge message(String name, byte[] digest) {
        return AcmeChallenge.newBuilder()
                .setDnsName(name)
                .setDigest(ByteString.copyFrom(digest))
                .build();
    }
}
