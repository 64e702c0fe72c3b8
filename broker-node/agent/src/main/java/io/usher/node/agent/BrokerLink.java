package io.usher.node.agent;

import com.google.rpc.Status;
import io.grpc.ManagedChannel;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.usher.core.model.host.HostId;
import io.usher.node.ticket.BrokerKey;
import io.usher.node.wire.LivenessProbe;
import io.usher.proto.v1.AgentServiceGrpc;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse;
import java.security.PublicKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One stream to one broker. Used by the loop alone; messages of the broker are passed to the loop in order. */
final class BrokerLink {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerLink.class);

    private final String broker;
    private final Executor loop;
    private final Consumer<ConnectResponse> heard;
    private final Consumer<Throwable> ended;
    private Optional<ClientCallStreamObserver<ConnectRequest>> stream = Optional.empty();
    private boolean isOver;

    /** Empty until the broker serves the host: leaving a broker that is busy with registrations only adds to them. */
    private volatile Optional<Duration> probeInterval = Optional.empty();

    BrokerLink(String broker, Executor loop, Consumer<ConnectResponse> heard, Consumer<Throwable> ended) {
        this.broker = broker;
        this.loop = loop;
        this.heard = heard;
        this.ended = ended;
    }

    void open(ManagedChannel channel) {
        AgentServiceGrpc.newStub(channel)
                .withOption(LivenessProbe.INTERVAL, () -> probeInterval)
                .connect(new Receiver());
    }

    String broker() {
        return broker;
    }

    void send(ConnectRequest message) {
        if (!isOver) {
            stream.ifPresent(open -> open.onNext(message));
        }
    }

    /** Sends an answer when it is ready. Only this stream knows its question, so it is dropped with the stream. */
    void answerWith(CompletionStage<ConnectRequest.Answer> answer) {
        var _ = answer.thenAcceptAsync(
                ready -> send(ConnectRequest.newBuilder().setAnswer(ready).build()), loop);
    }

    /** Logs why the stream to a broker has ended, and when the agent tries again. */
    static void logLoss(HostId host, String broker, Throwable cause, Duration wait) {
        long millis = wait.toMillis();
        refusal(cause)
                .ifPresentOrElse(
                        why -> LOG.warn(
                                "host={} was refused by broker={}, next attempt in {} ms: {}",
                                host,
                                broker,
                                millis,
                                why),
                        () -> LOG.info(
                                "broker={} is unreachable, next attempt in {} ms: {}",
                                broker,
                                millis,
                                cause.toString()));
    }

    /** Whether the broker itself sent the error. Its errors have details; those of a connection have none. */
    static Optional<String> refusal(Throwable cause) {
        return Optional.ofNullable(StatusProto.fromThrowable(cause))
                .filter(status -> status.getDetailsCount() > 0)
                .map(Status::getMessage);
    }

    /** Reads the keys that verify tickets. */
    static List<PublicKey> keys(ConnectResponse.TicketKeys keys) {
        return keys.getKeysList().stream()
                .map(key -> BrokerKey.decodePublicKey(key.toByteArray()))
                .toList();
    }

    /** Ends the stream; no further messages are passed on. */
    void cancel(String why) {
        isOver = true;
        stream.ifPresent(open -> open.cancel(why, null));
    }

    private void end(Throwable cause) {
        if (!isOver) {
            isOver = true;
            ended.accept(cause);
        }
    }

    private final class Receiver implements ClientResponseObserver<ConnectRequest, ConnectResponse> {
        @Override
        public void beforeStart(ClientCallStreamObserver<ConnectRequest> request) {
            stream = Optional.of(request);
        }

        @Override
        public void onNext(ConnectResponse message) {
            if (message.hasLeaseRenewed()) {
                probeInterval = Optional.of(message.getLeaseRenewed())
                        .filter(ConnectResponse.LeaseRenewed::hasProbeInterval)
                        .map(renewal -> Pings.duration(renewal.getProbeInterval()));
            }
            loop.execute(() -> {
                if (!isOver) {
                    heard.accept(message);
                }
            });
        }

        @Override
        public void onError(@Nullable Throwable cause) {
            loop.execute(() -> end(cause == null ? new IllegalStateException("no cause given") : cause));
        }

        @Override
        public void onCompleted() {
            loop.execute(() -> end(new IllegalStateException("the broker ended the stream")));
        }
    }
}
