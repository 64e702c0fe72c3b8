package io.usher.node.wire.direct;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A unary call in the protocol of gRPC. It is made when its request is complete, on the thread of the caller. */
final class DirectCall<Q, A> extends ClientCall<Q, A> {
    /** A flag for compression, which is not offered, and the length. */
    static final int PREFIX_BYTES = 5;

    private static final String DETAILS = "grpc-status-details-bin";

    private final DirectChannel channel;
    private final MethodDescriptor<Q, A> method;
    private final CallOptions options;
    private Listener<A> listener = new Listener<>() {};
    private Metadata headers = new Metadata();
    private Optional<Q> request = Optional.empty();
    private Optional<ClientCall<Q, A>> handedOver = Optional.empty();

    DirectCall(DirectChannel channel, MethodDescriptor<Q, A> method, CallOptions options) {
        this.channel = channel;
        this.method = method;
        this.options = options;
    }

    @Override
    public void start(Listener<A> listener, Metadata headers) {
        this.listener = listener;
        this.headers = headers;
    }

    @Override
    public void request(int messages) {
        // The one answer is always wanted.
    }

    @Override
    public void sendMessage(Q message) {
        request = Optional.of(message);
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        handedOver.ifPresent(call -> call.cancel(message, cause));
    }

    @Override
    public void halfClose() {
        Optional<DirectConnection.Reply> reply;
        try {
            reply = channel.exchange(headerBlock(), body(), options);
        } catch (StatusRuntimeException e) {
            listener.onClose(e.getStatus(), new Metadata());
            return;
        }
        if (reply.isPresent()) {
            deliver(reply.get().headers(), reply.get().body());
            return;
        }
        ClientCall<Q, A> call = channel.newFullCall(method, options);
        handedOver = Optional.of(call);
        call.start(listener, headers);
        call.request(2);
        call.sendMessage(request.orElseThrow());
        call.halfClose();
    }

    private byte[] headerBlock() {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        Deadline deadline = Objects.requireNonNull(options.getDeadline());
        HeaderBlocks.write(block, ":method", "POST");
        HeaderBlocks.write(block, ":scheme", channel.scheme());
        HeaderBlocks.write(block, ":authority", channel.authority());
        HeaderBlocks.write(block, ":path", "/" + method.getFullMethodName());
        HeaderBlocks.write(block, "content-type", "application/grpc");
        HeaderBlocks.write(block, "te", "trailers");
        HeaderBlocks.write(block, "user-agent", DirectChannel.USER_AGENT);
        HeaderBlocks.write(block, "grpc-timeout", Math.max(0, deadline.timeRemaining(TimeUnit.MILLISECONDS)) + 1 + "m");
        for (String name : headers.keys()) {
            String value = headers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER));
            HeaderBlocks.write(block, name, Objects.requireNonNull(value));
        }
        return block.toByteArray();
    }

    private byte[] body() {
        try (InputStream stream = method.streamRequest(request.orElseThrow())) {
            byte[] message = stream.readAllBytes();
            return ByteBuffer.allocate(PREFIX_BYTES + message.length)
                    .put((byte) 0)
                    .putInt(message.length)
                    .put(message)
                    .array();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot encode a request of " + method.getFullMethodName(), e);
        }
    }

    private void deliver(Map<String, String> answer, ByteBuffer body) {
        Metadata trailers = new Metadata();
        Status status;
        try {
            status = status(answer);
            if (answer.containsKey(DETAILS)) {
                trailers.put(
                        Metadata.Key.of(DETAILS, Metadata.BINARY_BYTE_MARSHALLER),
                        Base64.getDecoder().decode(answer.get(DETAILS)));
            }
            if (status.isOk()) {
                listener.onMessage(message(body));
            }
        } catch (IllegalArgumentException | StatusRuntimeException e) {
            status = Status.INTERNAL
                    .withDescription("the answer is malformed: " + e.getMessage())
                    .withCause(e);
        }
        listener.onClose(status, trailers);
    }

    private A message(ByteBuffer body) {
        int length = body.limit() - PREFIX_BYTES;
        if (length < 0 || body.get(0) != 0 || body.getInt(1) != length) {
            throw new IllegalArgumentException("expected one message without compression");
        }
        return method.parseResponse(new ByteArrayInputStream(body.array(), body.arrayOffset() + PREFIX_BYTES, length));
    }

    private static Status status(Map<String, String> answer) {
        String code = answer.get("grpc-status");
        if (code == null) {
            // A proxy has answered in the place of the broker.
            String http = answer.getOrDefault(HeaderBlocks.STATUS, "none");
            Status meaning = switch (http) {
                case "400", "431" -> Status.INTERNAL;
                case "401" -> Status.UNAUTHENTICATED;
                case "403" -> Status.PERMISSION_DENIED;
                case "404" -> Status.UNIMPLEMENTED;
                case "429", "502", "503", "504" -> Status.UNAVAILABLE;
                default -> Status.UNKNOWN;
            };
            return meaning.withDescription("HTTP status code " + http);
        }
        String message = answer.get("grpc-message");
        Status status = Status.fromCodeValue(Integer.parseInt(code));
        return message == null ? status : status.withDescription(URLDecoder.decode(message.replace("+", "%2B"), UTF_8));
    }
}
