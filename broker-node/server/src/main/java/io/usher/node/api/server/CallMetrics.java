package io.usher.node.api.server;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.usher.node.telemetry.Latency;
import io.usher.node.telemetry.OutcomeSeries;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Metrics of the calls of a site: their number, result and duration, over every transport. Labels contain only methods
 * and codes, never callers or contents. Thread-safe.
 */
public final class CallMetrics implements MultiCollector {

    /** Supplies the status code of a call that no handler closed, as when its message cannot be read. */
    static final Attributes.Key<Supplier<Status.Code>> END = Attributes.Key.create("end");

    private final Histogram calls = Latency.histogram(
            "usher_api_call_duration_seconds",
            "Duration of API calls, from the request headers to the end of the response. Excludes streams.",
            "service",
            "method",
            "outcome");

    private final Counter streams = Counter.builder()
            .name("usher_api_streams_ended_total")
            .help("Completed streams, such as watches and agent connections.")
            .labelNames("service", "method", "outcome")
            .withoutExemplars()
            .build();

    /** Records the end of a call. */
    @FunctionalInterface
    private interface EndListener {
        void ended(Status.Code code, long begin);
    }

    /** Returns the same method with its calls counted. */
    <Q, R> ServerMethodDefinition<Q, R> counted(ServerMethodDefinition<Q, R> method) {
        EndListener listener = listener(method.getMethodDescriptor());
        ServerCallHandler<Q, R> next = method.getServerCallHandler();
        return method.withServerCallHandler((call, headers) -> {
            Measured<Q, R> measured = new Measured<>(call, listener);
            return new Ending<>(next.startCall(measured, headers), measured);
        });
    }

    private EndListener listener(MethodDescriptor<?, ?> method) {
        String service = Objects.requireNonNullElse(method.getServiceName(), "");
        String name = Objects.requireNonNullElse(method.getBareMethodName(), "");
        if (method.getType() == MethodType.UNARY) {
            OutcomeSeries<Status.Code, DistributionDataPoint> series =
                    new OutcomeSeries<>(Status.Code.class, outcome -> calls.labelValues(service, name, outcome));
            return (code, begin) -> series.of(code).observe(Latency.since(begin));
        }
        OutcomeSeries<Status.Code, CounterDataPoint> series =
                new OutcomeSeries<>(Status.Code.class, outcome -> streams.labelValues(service, name, outcome));
        return (code, begin) -> series.of(code).inc();
    }

    @Override
    public MetricSnapshots collect() {
        return new MetricSnapshots(calls.collect(), streams.collect());
    }

    /** A call that knows its start time and its status. */
    private static final class Measured<Q, R> extends SimpleForwardingServerCall<Q, R> {

        private final EndListener listener;
        private final long begin = System.nanoTime();
        private volatile Status.@Nullable Code closedAs;

        Measured(ServerCall<Q, R> call, EndListener listener) {
            super(call);
            this.listener = listener;
        }

        @Override
        public void close(Status status, Metadata trailers) {
            closedAs = status.getCode();
            super.close(status, trailers);
        }

        void completed() {
            Status.@Nullable Code code = closedAs;
            listener.ended(code == null ? endOfOthers() : code, begin);
        }

        private Status.Code endOfOthers() {
            Supplier<Status.Code> known = getAttributes().get(END);
            return known == null ? Status.Code.UNKNOWN : known.get();
        }

        void cancelled() {
            Deadline deadline = Context.current().getDeadline();
            boolean isLate = deadline != null && deadline.isExpired();
            listener.ended(isLate ? Status.Code.DEADLINE_EXCEEDED : Status.Code.CANCELLED, begin);
        }
    }

    /** Receives the end, which comes once for each call. */
    private static final class Ending<Q> extends SimpleForwardingServerCallListener<Q> {

        private final Measured<Q, ?> call;

        Ending(ServerCall.Listener<Q> next, Measured<Q, ?> call) {
            super(next);
            this.call = call;
        }

        @Override
        public void onComplete() {
            call.completed();
            super.onComplete();
        }

        @Override
        public void onCancel() {
            call.cancelled();
            super.onCancel();
        }
    }
}
