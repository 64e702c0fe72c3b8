package io.usher.node.peer;

import io.grpc.stub.StreamObserver;
import io.usher.node.pki.AuthorityCopy;
import io.usher.node.pki.AuthorityFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.Succession;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.internal.v1.AuthorityServiceGrpc;
import io.usher.proto.internal.v1.GetAuthorityRequest;
import io.usher.proto.internal.v1.GetAuthorityResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Hands the keys of the site's CA to other brokers of the site, over mutual TLS. */
public final class AuthorityService extends AuthorityServiceGrpc.AuthorityServiceImplBase {

    private final Optional<TlsDirectory> directory;
    private final Executor disk;

    /**
     * Serves the CA.
     *
     * @param directory empty for a broker whose certificates come from elsewhere; it has none to give
     * @param disk reads the files
     */
    public AuthorityService(Optional<TlsDirectory> directory, Executor disk) {
        this.directory = directory;
        this.disk = disk;
    }

    @Override
    public void getAuthority(GetAuthorityRequest request, StreamObserver<GetAuthorityResponse> observer) {
        Optional<X509Certificate> caller = KeyRequests.caller();
        CompletionStage<GetAuthorityResponse> found = CompletableFuture.supplyAsync(() -> read(caller), disk);
        found.whenComplete((response, failure) -> PeerService.answer(observer, response, failure));
    }

    private GetAuthorityResponse read(Optional<X509Certificate> caller) {
        try {
            Optional<AuthorityCopy> copy =
                    directory.isPresent() ? AuthorityFiles.read(directory.get()) : Optional.empty();
            if (copy.isPresent() && !mayHaveKeys(caller)) {
                return GetAuthorityResponse.getDefaultInstance();
            }
            return copy.map(found -> GetAuthorityResponse.newBuilder()
                            .setCertificate(found.certificate())
                            .setKey(found.key())
                            .setBrokersCertificate(found.brokersCertificate())
                            .setBrokersKey(found.brokersKey())
                            .build())
                    .orElse(GetAuthorityResponse.getDefaultInstance());
        } catch (IOException e) {
            throw new UncheckedIOException("the site's CA cannot be read", e);
        }
    }

    /**
     * A thief of the old keys passes for a broker during a rotation, and must not get the new ones. Asked after the
     * keys were read, since a rotation may replace them in between.
     */
    private boolean mayHaveKeys(Optional<X509Certificate> caller) throws IOException {
        X509Certificate issuer =
                SiteAuthority.in(directory.orElseThrow()).orElseThrow().certificate(Purpose.PEER);
        return !Succession.isSuccessor(issuer)
                || caller.filter(shown -> Succession.isSignedBy(issuer, shown)).isPresent();
    }
}
