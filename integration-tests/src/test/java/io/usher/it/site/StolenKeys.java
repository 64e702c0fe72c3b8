package io.usher.it.site;

import com.google.protobuf.ByteString;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.MetadataUtils;
import io.usher.node.pki.CertificateRequest;
import io.usher.node.pki.Holder;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.Purpose;
import io.usher.node.pki.SiteAuthority;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.wire.SiteHeader;
import io.usher.proto.internal.v1.AuthorityServiceGrpc;
import io.usher.proto.internal.v1.GetAuthorityRequest;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.ListJoinTokensRequest;
import io.usher.proto.v1.RenewCertificateRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/**
 * Certificates made with the keys on a broker's disk, and open connections with them to a broker of the test's site.
 */
final class StolenKeys implements AutoCloseable {

    private static final String TARGET_ID = "m2";

    private final TlsDirectory broker;
    private final TlsDirectory forged;
    private final String target;
    private ManagedChannel api;
    private ManagedChannel peer;

    /**
     * @param broker has the keys; its files also say whom to trust, so that only the other side can refuse
     * @param administrator whose name is forged
     * @param target the address of broker m2
     */
    StolenKeys(TlsDirectory broker, TlsDirectory administrator, String target, Path folder)
            throws IOException, GeneralSecurityException {
        this.broker = broker;
        this.forged = new TlsDirectory(folder);
        this.target = target;
        SiteAuthority stolen = SiteAuthority.in(broker).orElseThrow();
        Holder name = Holder.of(
                PemFiles.readCertificates(administrator.clientCertificate()).get(0));
        PemFiles.replace(
                forged.clientCertificate(),
                stolen.certify(OwnKeys.in(forged.clientKey()).getPublic(), name, Purpose.CLIENT, Instant.now())
                        .certificate());
        Holder other = SiteAuthority.holderOfBroker("m3", List.of(target));
        PemFiles.replace(
                forged.peerCertificate(),
                stolen.certify(OwnKeys.in(forged.peerKey()).getPublic(), other, Purpose.PEER, Instant.now())
                        .certificate());
        api = toApi();
        peer = toPeer();
    }

    private ManagedChannel toApi() throws IOException {
        return connect(7400, broker.authority(), forged.clientCertificate(), forged.clientKey());
    }

    private ManagedChannel toPeer() throws IOException {
        return connect(7402, broker.brokersAuthority(), forged.peerCertificate(), forged.peerKey());
    }

    private ManagedChannel connect(int port, Path trusted, Path certificate, Path key) throws IOException {
        return Grpc.newChannelBuilderForAddress(
                        target,
                        port,
                        TlsChannelCredentials.newBuilder()
                                .trustManager(ReloadedTls.trust(trusted))
                                .keyManager(ReloadedTls.key(certificate, key))
                                .build())
                .intercept(SiteHeader.naming("bremen"))
                .build();
    }

    void reconnect() throws IOException {
        close();
        api = toApi();
        peer = toPeer();
    }

    Code asAdministrator() {
        return outcome(() ->
                EnrollmentServiceGrpc.newBlockingStub(api).listJoinTokens(ListJoinTokensRequest.getDefaultInstance()));
    }

    /** Asks for the CA's present keys, as a new broker does. */
    Code asBroker() {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("usher-recipient", Metadata.ASCII_STRING_MARSHALLER), TARGET_ID);
        return outcome(() -> AuthorityServiceGrpc.newBlockingStub(peer)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .getAuthority(GetAuthorityRequest.getDefaultInstance()));
    }

    Code renew() throws IOException {
        RenewCertificateRequest request = RenewCertificateRequest.newBuilder()
                .setCertificateRequest(ByteString.copyFrom(CertificateRequest.of(OwnKeys.in(forged.clientKey()))))
                .build();
        return outcome(() -> EnrollmentServiceGrpc.newBlockingStub(api).renewCertificate(request));
    }

    private static Code outcome(Supplier<?> call) {
        try {
            var _ = call.get();
            return Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    @Override
    public void close() {
        api.shutdownNow();
        peer.shutdownNow();
    }
}
