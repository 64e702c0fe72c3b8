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
 * One watch across brokers. A broken stream resumes after the last revision that was received completely, so that
 * nothing is missed; only the present objects may be listed again when the break came before the first change.
 */
final class ResumingWatch<Q extends Message, A extends Message> {
    private static final Logger LOG = LoggerFactory.getLogger(ResumingWatch.class);
    /** Even a healthy broker needs some time for its first message under load. */
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(2);

    private final BrokerRotation brokers;
    private final WatchCall<Q, A> watch;
    private final Map<String, Failure> failures = new LinkedHashMap<>();
    private long revision;
    private long end;
    private boolean everServed;
    /** Whether the latest stream sent any message. */
    private boolean served;

    ResumingWatch(BrokerRotation brokers, WatchCall<Q, A> watch) {
        this.brokers = brokers;
        this.watch = watch;
        this.revision = watch.afterRevision();
        renewTime();
    }

    void run() {
        while (!brokers.isClosed()) {
            List<String> servers = brokers.inOrder();
            for (int i = 0; i < servers.size() && !brokers.isClosed(); i++) {
                String server = servers.get(i);
                DepartureProbe probe = new DepartureProbe();
                try {
                    stream(server, connected(server, servers.size() - i), probe);
                    return;
                } catch (StatusRuntimeException e) {
                    if (brokers.isClosed()) {
                        return;
                    }
                    Failure failure = Failure.of(server, e, probe.departed());
                    failures.put(server, failure);
                    boolean isOver = !failure.isTransient() && !isOutOfDate(failure);
                    if (isOver || (i == servers.size() - 1 && isPointless(servers))) {
                        throw failed(failure, e, !isOver);
                    }
                    LOG.info("watch on {} disconnected at revision {}: {}", server, revision, failure.message());
                }
            }
            pause();
        }
    }

    /** Whether another round is useless: no server can be reached, or the time is over. */
    private boolean isPointless(List<String> servers) {
        return System.nanoTime() - end > 0 || (!everServed && noneReachable(servers));
    }

    /**
     * Waits for the broker's first message, up to its share of the timeout. A stream has no deadline and would wait
     * forever for a hung broker, whose kernel still accepts connections.
     *
     * @param left how many are still to be asked in this round, with this one
     */
    private ManagedChannel connected(String server, int left) {
        ManagedChannel channel = brokers.channel(server);
        long now = System.nanoTime();
        long timeout = now + Math.max(MIN_TIMEOUT.toNanos(), (end - now) / left);
        ConnectivityState state = channel.getState(true);
        while (state == ConnectivityState.IDLE || state == ConnectivityState.CONNECTING) {
            CountDownLatch changed = new CountDownLatch(1);
            channel.notifyWhenStateChanged(state, changed::countDown);
            if (!hasCome(changed, timeout - System.nanoTime())) {
                throw Status.DEADLINE_EXCEEDED
                        .withDescription("the broker is not responding")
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

    private void stream(String server, ManagedChannel channel, DepartureProbe probe) {
        served = false;
        // Its cancellation ends the stream also when the sink throws.
        Context.CancellableContext scope = Context.current().withCancellation();
        try {
            Iterator<A> messages = open(channel, probe, scope);
            while (messages.hasNext()) {
                A message = messages.next();
                served = true;
                failures.clear();
                brokers.discoverFrom(server);
                watch.sink().accept(message);
                revision = Math.max(revision, watch.progress().applyAsLong(message));
            }
        } finally {
            scope.close();
            if (served) {
                // The broker was serving until now, even if it had no changes to send.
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

    private boolean noneReachable(List<String> servers) {
        return failures.keySet().containsAll(servers)
                && failures.values().stream().allMatch(Failure::isUnreachable);
    }

    private void renewTime() {
        end = System.nanoTime() + brokers.policy().timeout().toNanos();
    }

    private CallFailedException failed(Failure decisive, Throwable cause, boolean isTransient) {
        CallFailedException.Details details = new CallFailedException.Details(
                String.valueOf(watch.method().getBareMethodName()),
                "",
                List.copyOf(failures.values()),
                decisive,
                Optional.empty());
        return new CallFailedException(details, cause, isTransient);
    }

    private void pause() {
        try {
            TimeUnit.NANOSECONDS.sleep(brokers.policy().pause().toNanos());
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static IllegalStateException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("the watch was interrupted", cause);
    }
}
