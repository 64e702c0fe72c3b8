package io.usher.client;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One watch across brokers. A stream that breaks off goes on after the last revision that was seen whole, so that
 * nothing is missed; only the present objects may be listed again when the break came before the first change.
 */
final class Following<Q extends Message, A extends Message> {
    private static final Logger LOG = LoggerFactory.getLogger(Following.class);
    /** Also a broker that is well needs some time for its first word when it has much to do. */
    private static final Duration LEAST_PATIENCE = Duration.ofSeconds(2);

    private final BrokerRotation brokers;
    private final List<String> servers;
    private final WatchCall<Q, A> watch;
    private final Map<String, Failure> failures = new LinkedHashMap<>();
    private long revision;
    private long end;
    private boolean everServed;
    /** Whether the latest stream sent any message. */
    private boolean served;

    Following(BrokerRotation brokers, WatchCall<Q, A> watch) {
        this.brokers = brokers;
        this.servers = brokers.inOrder();
        this.watch = watch;
        this.revision = watch.afterRevision();
        renewTime();
    }

    void run() {
        while (!brokers.isClosed()) {
            for (int i = 0; i < servers.size() && !brokers.isClosed(); i++) {
                String server = servers.get(i);
                DepartureProbe probe = new DepartureProbe();
                try {
                    stream(connected(server, servers.size() - i), probe);
                    return;
                } catch (StatusRuntimeException e) {
                    if (brokers.isClosed()) {
                        return;
                    }
                    Failure failure = Failure.of(server, e, probe.departed());
                    failures.put(server, failure);
                    boolean isOver = !failure.isTransient() && !isOutOfDate(failure);
                    if (isOver || (i == servers.size() - 1 && isPointless())) {
                        throw failed(failure, e);
                    }
                    LOG.info("{} broke off at revision {}: {}", server, revision, failure.message());
                }
            }
            pause();
        }
    }

    /** Whether another round is useless: no server can be reached, or the time is over. */
    private boolean isPointless() {
        return System.nanoTime() - end > 0 || (!everServed && noneReachable());
    }

    /**
     * Waits until the broker has said something, for its share of the time. A stream has no deadline, and would wait
     * without end for a broker that hangs: the system of its machine takes connections all the same.
     *
     * @param left how many are still to be asked in this round, with this one
     */
    private ManagedChannel connected(String server, int left) {
        ManagedChannel channel = brokers.channel(server);
        long now = System.nanoTime();
        long patience = now + Math.max(LEAST_PATIENCE.toNanos(), (end - now) / left);
        ConnectivityState state = channel.getState(true);
        while (state == ConnectivityState.IDLE || state == ConnectivityState.CONNECTING) {
            CountDownLatch changed = new CountDownLatch(1);
            channel.notifyWhenStateChanged(state, changed::countDown);
            if (!hasCome(changed, patience - System.nanoTime())) {
                throw Status.DEADLINE_EXCEEDED
                        .withDescription("it does not answer")
                        .asRuntimeException();
            }
            state = channel.getState(true);
        }
        return channel;
    }

    private static boolean hasCome(CountDownLatch awaited, long nanos) {
        try {
            return awaited.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private void stream(ManagedChannel channel, DepartureProbe probe) {
        served = false;
        // Its cancellation ends the stream also when the sink throws.
        Context.CancellableContext scope = Context.current().withCancellation();
        try {
            Iterator<A> messages = open(channel, probe, scope);
            while (messages.hasNext()) {
                A message = messages.next();
                served = true;
                failures.clear();
                watch.sink().accept(message);
                revision = Math.max(revision, watch.progress().applyAsLong(message));
            }
        } finally {
            scope.close();
            if (served) {
                // Its broker served until now, however long there was nothing to tell.
                everServed = true;
                renewTime();
            }
        }
    }

    private Iterator<A> open(ManagedChannel channel, DepartureProbe probe, Context scope) {
        Q request = watch.request().apply(revision);
        Context before = scope.attach();
        try {
            return ClientCalls.blockingServerStreamingCall(
                    channel, watch.method(), CallOptions.DEFAULT.withStreamTracerFactory(probe), request);
        } finally {
            scope.detach(before);
        }
    }

    /** The token that opened the stream has expired meanwhile; the next call sends the present one. */
    private boolean isOutOfDate(Failure failure) {
        return served && failure.code() == Status.Code.UNAUTHENTICATED;
    }

    private boolean noneReachable() {
        return failures.size() == servers.size() && failures.values().stream().allMatch(Failure::isUnreachable);
    }

    private void renewTime() {
        end = System.nanoTime() + brokers.timeout().toNanos();
    }

    private CallFailedException failed(Failure decisive, Throwable cause) {
        CallFailedException.Details details = new CallFailedException.Details(
                String.valueOf(watch.method().getBareMethodName()),
                "",
                List.copyOf(failures.values()),
                decisive,
                Optional.empty());
        return new CallFailedException(details, cause);
    }

    private void pause() {
        try {
            TimeUnit.NANOSECONDS.sleep(brokers.pause().toNanos());
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static IllegalStateException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("the watch was interrupted", cause);
    }
}
