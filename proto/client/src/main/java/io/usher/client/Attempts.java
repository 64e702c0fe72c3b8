package io.usher.client;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call with all its attempts. The {@link RetryPolicy} says which failures lead to another attempt. Repeating a
 * mutation is safe by design: it goes out under the same request id each time, and the site remembers the first answer
 * to an id on every broker, through crashes and snapshots.
 */
final class Attempts<Q extends Message, A extends Message> {
    private static final Logger LOG = LoggerFactory.getLogger(Attempts.class);

    private final BrokerRotation brokers;
    private final MethodDescriptor<Q, A> method;
    private final Q request;
    private final List<ClientInterceptor> interceptors;
    private final Optional<String> requestId;
    private final List<String> servers;
    private final Map<String, Failure> failures = new LinkedHashMap<>();
    private final Map<String, StatusRuntimeException> causes = new HashMap<>();
    private boolean isFirstRound = true;
    private boolean blocks;
    private boolean open;
    private long end;

    /** Makes one attempt without blocking; it fails with a {@link StatusRuntimeException}. */
    @FunctionalInterface
    interface Sender<Q, A> {
        CompletableFuture<A> send(Channel channel, Q request, long nanos, DepartureProbe probe);
    }

    /** @param requestId that of a mutation */
    Attempts(
            BrokerRotation brokers,
            MethodDescriptor<Q, A> method,
            Q request,
            Optional<String> requestId,
            List<ClientInterceptor> interceptors) {
        this.brokers = brokers;
        this.method = method;
        this.request = request;
        this.interceptors = interceptors;
        this.requestId = requestId;
        this.servers = brokers.inOrder();
    }

    A run(Duration timeout) {
        blocks = true;
        end = System.nanoTime() + timeout.toNanos();
        while (true) {
            for (int i = 0; i < servers.size(); i++) {
                Channel channel = open(servers.get(i));
                DepartureProbe probe = new DepartureProbe();
                try {
                    return ask(channel, servers.get(i), share(i), probe);
                } catch (StatusRuntimeException e) {
                    requireAnother(i, e, probe);
                }
            }
            pause(brokers.policy().pause());
        }
    }

    /** The same without blocking. */
    CompletableFuture<A> start(Duration timeout, Sender<Q, A> sender) {
        end = System.nanoTime() + timeout.toNanos();
        CompletableFuture<A> outcome = new CompletableFuture<>();
        attempt(0, sender, outcome);
        return outcome;
    }

    private void attempt(int i, Sender<Q, A> sender, CompletableFuture<A> outcome) {
        DepartureProbe probe = new DepartureProbe();
        try {
            var _ = sender.send(open(servers.get(i)), request, share(i), probe).whenComplete((answer, cause) -> {
                if (cause == null) {
                    served(servers.get(i));
                    outcome.complete(answer);
                } else if (cause instanceof StatusRuntimeException status) {
                    attemptAfter(i, status, probe, sender, outcome);
                } else {
                    outcome.completeExceptionally(cause);
                }
            });
        } catch (RuntimeException e) {
            outcome.completeExceptionally(e);
        }
    }

    private void attemptAfter(
            int i,
            StatusRuntimeException failure,
            DepartureProbe probe,
            Sender<Q, A> sender,
            CompletableFuture<A> outcome) {
        try {
            requireAnother(i, failure, probe);
        } catch (RuntimeException e) {
            outcome.completeExceptionally(e);
            return;
        }
        if (i < servers.size() - 1) {
            attempt(i + 1, sender, outcome);
        } else {
            var _ = ClientTimer.after(brokers.policy().pause().toNanos(), () -> attempt(0, sender, outcome));
        }
    }

    /** Limits each attempt, so that a server that hangs leaves time for the others. */
    private long share(int i) {
        return remainingNanos() / (servers.size() - i);
    }

    /** Notes a failed attempt, and throws unless another one is to follow. */
    private void requireAnother(int i, StatusRuntimeException failure, DepartureProbe probe) {
        note(Failure.of(servers.get(i), failure, probe.departed()), failure);
        if (i < servers.size() - 1) {
            return;
        }
        isFirstRound = false;
        boolean anyReachable = open || !failures.values().stream().allMatch(Failure::isUnreachable);
        if (!brokers.policy().allowsAnotherRound(remainingNanos(), anyReachable)) {
            Failure decisive = mostInformative();
            throw failed(decisive, causes.getOrDefault(decisive.server(), failure), true);
        }
    }

    /** Local setup, which can take seconds for TLS on a busy machine, does not count against any broker's time. */
    private Channel open(String server) {
        long started = System.nanoTime();
        Channel channel = brokers.channel(server);
        end += System.nanoTime() - started;
        return ClientInterceptors.intercept(channel, interceptors);
    }

    private A ask(Channel channel, String server, long nanos, DepartureProbe probe) {
        CallOptions options = CallOptions.DEFAULT
                .withDeadlineAfter(nanos, TimeUnit.NANOSECONDS)
                .withStreamTracerFactory(probe);
        long started = System.nanoTime();
        A answer = ClientCalls.blockingUnaryCall(channel, method, options, request);
        LOG.info("{} answered {} in {} ms", server, method.getBareMethodName(), millisSince(started));
        served(server);
        return answer;
    }

    private void served(String server) {
        brokers.answered(server);
        brokers.discoverFrom(server);
    }

    private void note(Failure failure, StatusRuntimeException exception) {
        failures.put(failure.server(), failure);
        causes.put(failure.server(), exception);
        log(failure);
        open = requestId.isPresent() && (failure.isOutcomeUnknown() || (open && !failure.isDecided()));
        if (failure.isDecided()) {
            brokers.answered(failure.server());
        }
        boolean isTransient = brokers.policy().retries(failure, isFirstRound);
        if (!isTransient || brokers.isClosed()) {
            throw failed(failure, exception, isTransient);
        }
    }

    /** Asynchronous calls are frequent, and would flood a server's log at INFO. */
    private void log(Failure failure) {
        String line = failure.server() + " did not serve " + method.getBareMethodName() + ": " + failure.code() + " "
                + failure.reason().map(reason -> reason + " ").orElse("") + failure.message();
        if (blocks) {
            LOG.info("{}", line);
        } else {
            LOG.debug("{}", line);
        }
    }

    /** The answer of a broker says more than a failed connection. */
    private Failure mostInformative() {
        Failure found = failures.values().iterator().next();
        for (Failure failure : failures.values()) {
            if (failure.reason().isPresent() || (found.isUnreachable() && !failure.isUnreachable())) {
                found = failure;
            }
        }
        return found;
    }

    private CallFailedException failed(Failure decisive, Throwable cause, boolean isTransient) {
        CallFailedException.Details details = new CallFailedException.Details(
                String.valueOf(method.getBareMethodName()),
                RequestFields.subject(request),
                List.copyOf(failures.values()),
                decisive,
                open ? requestId : Optional.empty());
        return new CallFailedException(details, cause, isTransient);
    }

    private long remainingNanos() {
        return Math.max(0, end - System.nanoTime());
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    private void pause(Duration pause) {
        try {
            TimeUnit.NANOSECONDS.sleep(pause.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed(mostInformative(), e, true);
        }
    }
}
