package io.usher.node.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.usher.core.Broker;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.security.RoleTable;
import io.usher.core.state.StateImage;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.broker.KeptFiles;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.pki.PemFiles;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.ReportServiceGrpc;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Credentials that a release issued keep their role and their lifetime. The clock is set relative to the time of the
 * backup, and there is no TLS handshake, which would compare the certificates with today's date.
 */
class KeptCredentialsTest {

    private static final String SINCE_LEVEL_5 = "io.usher.node.broker.KeptFiles#sinceLevel5";
    private static final MethodDescriptor<?, ?> REPORT = ReportServiceGrpc.getListAccessEventsMethod();

    @ParameterizedTest
    @MethodSource(SINCE_LEVEL_5)
    void acceptsACredentialInItsRoleUntilItExpires(KeptFiles kept) throws IOException {
        assertThat(call(kept, "siem", 89, REPORT)).isEqualTo(Status.OK);
        assertThat(call(kept, "siem", 89, PoolServiceGrpc.getDeletePoolMethod()).getCode())
                .isEqualTo(Status.Code.PERMISSION_DENIED);
        assertThat(call(kept, "siem", 91, REPORT).getDescription()).contains("has expired");
    }

    @ParameterizedTest
    @MethodSource(SINCE_LEVEL_5)
    void acceptsAReplacedKeyUntilTheOverlapEnds(KeptFiles kept) throws IOException {
        assertThat(call(kept, "siem-replaced", 6, REPORT)).isEqualTo(Status.OK);
        assertThat(call(kept, "siem-replaced", 8, REPORT).getDescription()).contains("has been replaced");
    }

    @ParameterizedTest
    @MethodSource(SINCE_LEVEL_5)
    void refusesARevokedCredential(KeptFiles kept) throws IOException {
        assertThat(call(kept, "retired", 0, REPORT).getDescription()).contains("has been revoked");
    }

    /** Returns OK if a call with the credential in a folder reaches its service, some days after the backup. */
    private static <Q, R> Status call(KeptFiles kept, String folder, int days, MethodDescriptor<Q, R> method)
            throws IOException {
        Certificate certificate = PemFiles.read(kept.file("credentials").resolve(folder), "client")
                .certificate();
        TlsCall<Q, R> call = new TlsCall<>(method, certificate);
        authorization(kept.backup(), Duration.ofDays(days)).interceptCall(call, new Metadata(), (admitted, headers) -> {
            admitted.close(Status.OK, new Metadata());
            return new ServerCall.Listener<>() {};
        });
        return call.status;
    }

    private static Authorization authorization(StateImage image, Duration later) {
        Calls calls = new Calls(
                new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run), image),
                new Headers(new BrokerId("b1"), () -> 1),
                ApiSettings.DEFAULTS,
                InstantSource.fixed(
                        Instant.ofEpochMilli(image.now().epochMillis()).plus(later)));
        RoleTable roles = Broker.restore(image).view().roles();
        return new Authorization(() -> roles, List.of()).withSignIns(calls, certificate -> false);
    }

    /** A call on a connection whose client has presented a certificate. */
    private static final class TlsCall<Q, R> extends ServerCall<Q, R> {
        private final MethodDescriptor<Q, R> method;
        private final SSLSession session;
        private Status status = Status.UNKNOWN;

        TlsCall(MethodDescriptor<Q, R> method, Certificate certificate) {
            this.method = method;
            this.session = (SSLSession) Proxy.newProxyInstance(
                    TlsCall.class.getClassLoader(), new Class<?>[] {SSLSession.class}, (proxy, called, arguments) -> {
                        assertThat(called.getName()).isEqualTo("getPeerCertificates");
                        return new Certificate[] {certificate};
                    });
        }

        @Override
        public Attributes getAttributes() {
            return Attributes.newBuilder()
                    .set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session)
                    .build();
        }

        @Override
        public MethodDescriptor<Q, R> getMethodDescriptor() {
            return method;
        }

        @Override
        public void close(Status result, Metadata trailers) {
            status = result;
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(R message) {}

        @Override
        public boolean isCancelled() {
            return false;
        }
    }
}
