package io.usher.node.wire;

import com.google.protobuf.Empty;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.SecondFactorServiceGrpc;
import io.usher.proto.v1.SignInServiceGrpc;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Fails the calls to a broker that has stopped responding, so that they are retried at another one. A machine that is
 * unplugged or frozen resets no connection, and gRPC's keepalive takes at least ten seconds.
 *
 * <p>When calls are open and the broker is quiet, it gets a health check, which it answers without its disk or the
 * other brokers. So a call may take any time at a broker that is alive. Time is counted in ticks, so that a pause of
 * this process does not count against the broker. For one channel; thread-safe.
 */
public final class LivenessProbe implements ClientInterceptor {
    /** How long the broker may be quiet during this call before it is probed. While empty, the call is never failed. */
    public static final CallOptions.Key<Supplier<Optional<Duration>>> INTERVAL =
            CallOptions.Key.create("probe-interval");

    /** Together with the time for the answer, a lost broker is noticed in a second. */
    public static final Duration MIN_INTERVAL = Duration.ofMillis(300);

    static final Duration TICK = Duration.ofMillis(100);

    /** Longer than the brokers wait for a silent primary. */
    private static final int TIMEOUT_TICKS = 7;

    /** For this long after a slow answer, the timeout is twice the time that it took. */
    private static final int SLOW_TICKS = 100;

    /** Without an answer in this time, the connection is replaced. */
    private static final long PROBE_SECONDS = 10;

    /** Just below a broker's limit for one connection, at which a probe would be queued instead of sent. */
    private static final int MAX_CALLS = 1_000;

    /** A mere suspicion must not repeat these: a wrong password would count twice, and a link or code be used up. */
    private static final Set<MethodDescriptor<?, ?>> NOT_REPEATABLE = Set.of(
            LogonServiceGrpc.getCheckPasswordMethod(),
            SignInServiceGrpc.getRedeemSignInLinkMethod(),
            SecondFactorServiceGrpc.getEnrollSecondFactorMethod());

    private static final Status UNRESPONSIVE = Status.UNAVAILABLE.withDescription("the broker does not respond");

    /** The content of the answer does not matter, which saves the dependency on the generated service. */
    private static final MethodDescriptor<Empty, Empty> HEALTH_CHECK = MethodDescriptor.newBuilder(
                    ProtoUtils.marshaller(Empty.getDefaultInstance()),
                    ProtoUtils.marshaller(Empty.getDefaultInstance()))
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("grpc.health.v1.Health/Check")
            .build();

    private final Optional<Duration> defaultInterval;
    private final Executor nextTick;
    private volatile Runnable reconnect = () -> {};

    // All guarded by this.
    private final Set<OpenCall> calls = new HashSet<>();
    private boolean isTicking;
    private long now;
    private long heardAt;
    private OptionalLong probedAt = OptionalLong.empty();
    private long slowTimeout;
    private long slowUntil;

    /** @param context cancels the call, which unlike {@link ClientCall#cancel} is safe from any thread */
    private record OpenCall(Context.CancellableContext context, Supplier<Optional<Duration>> interval) {}

    /**
     * @param defaultInterval for calls without the option {@link #INTERVAL}
     * @param nextTick runs a task after a {@link #TICK}
     */
    LivenessProbe(Optional<Duration> defaultInterval, Executor nextTick) {
        this.defaultInterval = defaultInterval;
        this.nextTick = nextTick;
    }

    /** Has a channel built with this interceptor. */
    static ManagedChannel builtBy(
            Function<ClientInterceptor, ManagedChannel> building, Optional<Duration> defaultInterval) {
        LivenessProbe probe = new LivenessProbe(
                defaultInterval,
                CompletableFuture.delayedExecutor(TICK.toMillis(), TimeUnit.MILLISECONDS, Runnable::run));
        ManagedChannel channel = building.apply(probe);
        probe.reconnect = channel::enterIdle;
        return channel;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {

        Optional<Duration> interval = NOT_REPEATABLE.contains(method) ? Optional.empty() : defaultInterval;
        Context caller = Context.current();
        OpenCall open = new OpenCall(
                caller.withCancellation(), Objects.requireNonNullElse(options.getOption(INTERVAL), () -> interval));
        Context before = open.context().attach();
        try {
            return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    if (!admit(open, next)) {
                        open.context().close();
                    }
                    super.start(new ResponseListener<>(listener, open, caller), headers);
                }
            };
        } finally {
            open.context().detach(before);
        }
    }

    private synchronized boolean admit(OpenCall call, Channel channel) {
        if (calls.isEmpty() && probedAt.isEmpty()) {
            heardAt = now;
        }
        calls.add(call);
        if (!isTicking) {
            isTicking = true;
            nextTick.execute(() -> tick(channel));
        }
        return !isUnresponsive() || call.interval().get().isEmpty();
    }

    private synchronized boolean isUnresponsive() {
        long timeout = now < slowUntil ? slowTimeout : TIMEOUT_TICKS;
        return probedAt.isPresent() && now - Math.max(heardAt, probedAt.getAsLong()) >= timeout;
    }

    private void tick(Channel channel) {
        List<OpenCall> stuck;
        boolean isProbeDue;
        synchronized (this) {
            now++;
            Duration quiet = TICK.multipliedBy(now - heardAt);
            isProbeDue = probedAt.isEmpty()
                    && calls.size() < MAX_CALLS
                    && calls.stream()
                            .flatMap(call -> call.interval().get().stream())
                            .anyMatch(interval -> quiet.compareTo(interval) >= 0);
            if (isProbeDue) {
                probedAt = OptionalLong.of(now);
            }
            stuck = isUnresponsive() ? List.copyOf(calls) : List.of();
            isTicking = !calls.isEmpty() || probedAt.isPresent() || now < slowUntil;
            if (isTicking) {
                nextTick.execute(() -> tick(channel));
            }
        }
        stuck.stream()
                .filter(call -> call.interval().get().isPresent())
                .forEach(call -> call.context().close());
        if (isProbeDue) {
            probe(channel);
        }
    }

    private void probe(Channel channel) {
        ClientCall<Empty, Empty> call =
                channel.newCall(HEALTH_CHECK, CallOptions.DEFAULT.withDeadlineAfter(PROBE_SECONDS, TimeUnit.SECONDS));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
                            reconnect.run();
                        }
                        probeEnded(status.getCode());
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(Empty.getDefaultInstance());
        call.halfClose();
    }

    /** A refusal is an answer too, and a broken connection fails its calls by itself. */
    private synchronized void probeEnded(Status.Code code) {
        long timeout = 2 * (now - probedAt.orElseThrow());
        if (timeout > TIMEOUT_TICKS && code != Status.Code.DEADLINE_EXCEEDED && code != Status.Code.UNAVAILABLE) {
            slowTimeout = timeout;
            slowUntil = now + SLOW_TICKS;
        }
        probedAt = OptionalLong.empty();
        heard();
    }

    private synchronized void heard() {
        heardAt = now;
    }

    private synchronized void closed(OpenCall call) {
        calls.remove(call);
    }

    /** Calls back in the caller's context: a call that is made from a callback must not end with this one. */
    private final class ResponseListener<R> extends ClientCall.Listener<R> {
        private final ClientCall.Listener<R> listener;
        private final OpenCall call;
        private final Context caller;

        ResponseListener(ClientCall.Listener<R> listener, OpenCall call, Context caller) {
            this.listener = listener;
            this.call = call;
            this.caller = caller;
        }

        @Override
        public void onHeaders(Metadata headers) {
            caller.run(() -> listener.onHeaders(headers));
        }

        @Override
        public void onMessage(R message) {
            heard();
            caller.run(() -> listener.onMessage(message));
        }

        @Override
        public void onReady() {
            caller.run(listener::onReady);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            closed(call);
            boolean wasFailed =
                    status.getCode() == Status.Code.CANCELLED && call.context().isCancelled() && !caller.isCancelled();
            call.context().close();
            caller.run(() -> listener.onClose(wasFailed ? UNRESPONSIVE : status, trailers));
        }
    }
}
