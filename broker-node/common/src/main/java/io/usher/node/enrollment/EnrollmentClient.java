package io.usher.node.enrollment;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.BadRequest;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.protobuf.StatusProto;
import io.usher.node.config.Address;
import io.usher.node.pki.CertificateRequest;
import io.usher.node.pki.OwnKeys;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.tls.ValidityPeriod;
import io.usher.node.wire.SiteHeader;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.EnrollRequest;
import io.usher.proto.v1.EnrollResponse;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.JoinToken.Purpose;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Joins a site with a token: generates keys, verifies that the brokers belong to the site, and writes the certificates.
 * After a failure it can be run again; existing keys are reused, and certificates are replaced.
 */
public final class EnrollmentClient {

    private static final Duration ATTEMPT = Duration.ofSeconds(10);
    private static final long PAUSE_MILLIS = 200;

    private final JoinTokenText token;
    private final TlsDirectory directory;

    /** @param directory is created if it does not exist */
    public EnrollmentClient(JoinTokenText token, Path directory) {
        this.token = token;
        this.directory = new TlsDirectory(directory);
    }

    /**
     * Who joins.
     *
     * @param id of the broker or host, or name of the gateway; empty for a person, whom the token names
     * @param addresses names and addresses at which a broker is reached; for brokers only
     * @param pool id of the pool of a host; empty if the token names it
     * @param noPortal whether a gateway does without the role of a portal
     */
    public record JoinRequest(String id, List<String> addresses, Optional<String> pool, boolean noPortal) {
        public JoinRequest {
            addresses = List.copyOf(addresses);
        }

        /** A request that takes all that the token allows. */
        public JoinRequest(String id, List<String> addresses, Optional<String> pool) {
            this(id, addresses, pool, false);
        }
    }

    /**
     * What the enrolling machine needs to know besides its certificates.
     *
     * @param site id of the site
     * @param brokers API addresses of its brokers
     * @param pool id of the pool of a host; empty for others
     */
    public record Joined(String site, List<Address> brokers, Optional<String> pool) {
        public Joined {
            brokers = List.copyOf(brokers);
        }
    }

    /**
     * Joins.
     *
     * @param limit for all attempts together
     * @throws EnrollmentException when the site refuses, or no broker answers in time
     * @throws IOException when a file cannot be read or written
     */
    public Joined join(JoinRequest joinRequest, Duration limit) throws IOException, InterruptedException {
        PemFiles.makeDirectory(directory.path());
        boolean isBroker = token.purpose() == Purpose.PURPOSE_BROKER;
        EnrollRequest.Builder request = EnrollRequest.newBuilder()
                .setJoinToken(token.name())
                .setSecret(token.secret())
                .setId(joinRequest.id())
                .setNoPortal(joinRequest.noPortal())
                .addAllAddresses(joinRequest.addresses())
                .setCertificateRequest(request(isBroker ? directory.apiKey() : directory.clientKey()))
                .setPool(joinRequest.pool().map(pool -> "pools/" + pool).orElse(""))
                .setRequestId(UUID.randomUUID().toString());
        if (isBroker) {
            request.setPeerCertificateRequest(request(directory.peerKey()));
        }
        EnrollResponse response = ask(request.build(), System.nanoTime() + limit.toNanos());
        save(response, isBroker);
        return new Joined(
                response.getSite(),
                response.getApiAddressesList().stream().map(Address::parse).toList(),
                Optional.of(response.getPool())
                        .filter(pool -> !pool.isEmpty())
                        .map(pool -> pool.substring("pools/".length())));
    }

    private static ByteString request(Path key) throws IOException {
        return ByteString.copyFrom(CertificateRequest.of(OwnKeys.in(key)));
    }

    /** Certificates are written last, so that nothing can start with only some of the files. */
    private void save(EnrollResponse response, boolean isBroker) throws IOException {
        PemFiles.replace(directory.authority(), response.getAuthority());
        if (isBroker) {
            PemFiles.replace(directory.brokersAuthority(), response.getPeerAuthority());
            PemFiles.replace(directory.peerCertificate(), response.getPeerCertificate());
            PemFiles.replace(directory.apiCertificate(), response.getCertificate());
        } else {
            PemFiles.replace(directory.clientCertificate(), response.getCertificate());
        }
    }

    /** Asks the brokers of the token in turn, with the same request id, until one answers. */
    private EnrollResponse ask(EnrollRequest request, long end) throws IOException, InterruptedException {
        while (true) {
            Status last = Status.UNAVAILABLE;
            int outOfDate = 0;
            for (Address broker : token.brokers()) {
                long left = end - System.nanoTime();
                if (left > 0) {
                    try {
                        return ask(broker, request, Math.min(left, ATTEMPT.toNanos()));
                    } catch (StatusRuntimeException e) {
                        last = e.getStatus();
                        requireTemporary(broker, e);
                        outOfDate += reason(last).startsWith(ValidityPeriod.FAILED) ? 1 : 0;
                    }
                }
            }
            if (outOfDate == token.brokers().size()) {
                throw new EnrollmentException("cannot join site " + token.site() + ": " + reason(last), last);
            }
            if (end - System.nanoTime() < TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS)) {
                throw new EnrollmentException(
                        "no broker of site " + token.site() + " answers at " + token.brokers() + ": " + reason(last)
                                + "; check that this machine reaches one of them",
                        last);
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    private EnrollResponse ask(Address broker, EnrollRequest request, long nanos) {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        broker.host(),
                        broker.port(),
                        TlsChannelCredentials.newBuilder()
                                .trustManager(new SiteRecognition(token.authoritySha256()))
                                .build())
                .userAgent("usher-join")
                .intercept(SiteHeader.naming(token.site()))
                .build();
        try {
            return EnrollmentServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(nanos, TimeUnit.NANOSECONDS)
                    .enroll(request);
        } finally {
            channel.shutdownNow();
        }
    }

    private static void requireTemporary(Address broker, StatusRuntimeException failure) throws EnrollmentException {
        Status status = failure.getStatus();
        boolean isOtherSite = status.getCause() != null && reason(status).contains(SiteRecognition.OTHER_SITE);
        boolean isTemporary =
                status.getCode() == Status.Code.UNAVAILABLE || status.getCode() == Status.Code.DEADLINE_EXCEEDED;
        if (isOtherSite || !isTemporary) {
            throw new EnrollmentException("broker " + broker + ": " + reason(status) + fields(failure), status);
        }
    }

    /** What is wrong with each field of the request. */
    private static String fields(StatusRuntimeException failure) throws EnrollmentException {
        StringBuilder text = new StringBuilder();
        try {
            for (Any detail : StatusProto.fromThrowable(failure).getDetailsList()) {
                if (detail.is(BadRequest.class)) {
                    detail.unpack(BadRequest.class)
                            .getFieldViolationsList()
                            .forEach(field -> text.append("; ")
                                    .append(field.getField())
                                    .append(": ")
                                    .append(field.getDescription()));
                }
            }
        } catch (InvalidProtocolBufferException e) {
            throw new EnrollmentException("the answer of the broker is damaged", failure.getStatus());
        }
        return text.toString();
    }

    /** The innermost cause tells most, such as what is wrong with a certificate. */
    static String reason(Status status) {
        Throwable cause = status.getCause();
        while (cause != null && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause == null || cause.getMessage() == null
                ? Optional.ofNullable(status.getDescription())
                        .orElse(status.getCode().toString())
                : Sockets.errorMessage(cause);
    }
}
