package io.usher.node.wire.direct;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.usher.client.ChannelSettings;
import io.usher.node.config.Address;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * A channel that makes small unary calls itself, and opens a channel of gRPC for all others. That one also takes over
 * when no connection can be made: it tries the other addresses of a name, and has the words for what went wrong. For
 * blocking calls of one thread, with headers of text.
 */
public final class DirectChannel extends ManagedChannel {
    public static final String USER_AGENT = "usher-cli";

    /** A call that may wait for longer needs the pings of gRPC to notice that its server is gone. */
    private static final long LONGEST_SECONDS = 60;

    private final Address server;
    private final Transport.Factory transports;
    private final Supplier<ManagedChannel> opener;
    private final Channel withHeaders;
    private Optional<DirectConnection> connection = Optional.empty();
    private Optional<ManagedChannel> full = Optional.empty();
    private boolean isShutdown;

    /**
     * Creates a channel that connects when it is first used.
     *
     * @param headers see every call, whichever way it goes
     * @param opener opens the channel of gRPC to the same server
     */
    public DirectChannel(
            Address server,
            Transport.Factory transports,
            List<ClientInterceptor> headers,
            Supplier<ManagedChannel> opener) {
        this.server = server;
        this.transports = transports;
        this.opener = opener;
        this.withHeaders = ClientInterceptors.intercept(new Chooser(), headers);
    }

    private final class Chooser extends Channel {
        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            Deadline deadline = options.getDeadline();
            boolean isDirect = full.isEmpty()
                    && method.getType() == MethodDescriptor.MethodType.UNARY
                    && deadline != null
                    && deadline.timeRemaining(TimeUnit.SECONDS) < LONGEST_SECONDS;
            return isDirect ? new DirectCall<>(DirectChannel.this, method, options) : newFullCall(method, options);
        }

        @Override
        public String authority() {
            return DirectChannel.this.authority();
        }
    }

    /** Returns the answer; empty if nothing was sent, and the channel of gRPC has to make the call. */
    Optional<DirectConnection.Reply> exchange(byte[] headers, byte[] body, CallOptions options) {
        Deadline deadline = Objects.requireNonNull(options.getDeadline());
        if (Math.max(headers.length, body.length) > DirectConnection.FRAME_BYTES || !isConnected(deadline)) {
            return Optional.empty();
        }
        DirectConnection used = connection.orElseThrow();
        for (ClientStreamTracer.Factory tracer : options.getStreamTracerFactories()) {
            tracer.newClientStreamTracer(
                            ClientStreamTracer.StreamInfo.newBuilder().build(), new Metadata())
                    .streamCreated(Attributes.EMPTY, new Metadata());
        }
        try {
            return Optional.of(within(deadline, () -> used.exchange(headers, body)));
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            Status status = deadline.isExpired()
                    ? Status.DEADLINE_EXCEEDED
                    : cause instanceof IOException
                            ? Status.UNAVAILABLE.withDescription(
                                    cause instanceof EOFException
                                            ? "Network closed for unknown reason"
                                            : cause.getMessage())
                            : Status.fromThrowable(cause);
            throw status.withCause(cause).asRuntimeException();
        }
    }

    private boolean isConnected(Deadline deadline) {
        if (connection.isPresent() && connection.get().isUsable()) {
            return true;
        }
        disconnect();
        try {
            DirectConnection opened = new DirectConnection(
                    transports.create(server), DirectCall.PREFIX_BYTES + ChannelSettings.MAXIMUM_ANSWER_BYTES);
            connection = Optional.of(opened);
            return within(deadline, () -> {
                opened.connect();
                return true;
            });
        } catch (IOException | ExecutionException e) {
            LoggerFactory.getLogger(DirectChannel.class).debug("no direct connection to {}", authority(), e);
            return false;
        }
    }

    /** On a thread of its own, since not every step of a socket has a time limit. A failure ends the connection. */
    private <T> T within(Deadline deadline, Callable<T> step) throws ExecutionException {
        FutureTask<T> task = new FutureTask<>(step);
        Thread thread = new Thread(task, "direct-call");
        thread.setDaemon(true);
        thread.start();
        try {
            return task.get(deadline.timeRemaining(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            disconnect();
            throw e;
        } catch (TimeoutException e) {
            disconnect();
            throw Status.DEADLINE_EXCEEDED
                    .withDescription("it does not answer")
                    .withCause(e)
                    .asRuntimeException();
        } catch (InterruptedException e) {
            disconnect();
            Thread.currentThread().interrupt();
            throw Status.CANCELLED
                    .withDescription("Thread interrupted")
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    private void disconnect() {
        connection.ifPresent(DirectConnection::close);
        connection = Optional.empty();
    }

    /** What this program needs to start gRPC, seconds on a busy machine, is not taken from the server's time. */
    <Q, A> ClientCall<Q, A> newFullCall(MethodDescriptor<Q, A> method, CallOptions options) {
        long started = System.nanoTime();
        ManagedChannel opened = full();
        Deadline deadline = options.getDeadline();
        return opened.newCall(
                method,
                deadline == null
                        ? options
                        : options.withDeadline(deadline.offset(System.nanoTime() - started, TimeUnit.NANOSECONDS)));
    }

    String scheme() {
        return transports.scheme();
    }

    private ManagedChannel full() {
        if (full.isEmpty()) {
            disconnect();
            full = Optional.of(opener.get());
        }
        return full.get();
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        return withHeaders.newCall(method, options);
    }

    @Override
    public String authority() {
        return server.socket().isPresent() ? "localhost" : server.toString();
    }

    @Override
    public ConnectivityState getState(boolean connects) {
        return connects || full.isPresent() ? full().getState(connects) : ConnectivityState.IDLE;
    }

    @Override
    public void notifyWhenStateChanged(ConnectivityState state, Runnable callback) {
        full().notifyWhenStateChanged(state, callback);
    }

    @Override
    public void enterIdle() {
        full.ifPresent(ManagedChannel::enterIdle);
    }

    @Override
    public ManagedChannel shutdown() {
        return shutdownNow();
    }

    @Override
    public ManagedChannel shutdownNow() {
        isShutdown = true;
        disconnect();
        full.ifPresent(ManagedChannel::shutdownNow);
        return this;
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return isShutdown && (full.isEmpty() || full.get().isTerminated());
    }

    @Override
    public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
        return full.isPresent() ? full.get().awaitTermination(time, unit) : isShutdown;
    }
}
