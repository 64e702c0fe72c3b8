package io.usher.node.api.history;

import com.google.common.collect.Maps;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Calls;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.Times;
import io.usher.node.history.Sample;
import io.usher.node.history.Series;
import io.usher.node.history.SeriesTable;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.GetLoadHistoryRequest;
import io.usher.proto.v1.GetLoadHistoryResponse;
import io.usher.proto.v1.LoadHistoryServiceGrpc;
import io.usher.proto.v1.LoadInterval;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples the load of the site, its pools and its hosts, and serves that history. Only reads the state. */
public final class LoadHistoryGrpc extends LoadHistoryServiceGrpc.LoadHistoryServiceImplBase {

    /** How often to call {@link #sample}. */
    public static final Duration TICK = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(LoadHistoryGrpc.class);

    private final Calls calls;
    private final SeriesTable<HostId> hosts = new SeriesTable<>();

    /** The site has the empty key. */
    private final SeriesTable<Optional<PoolId>> pools = new SeriesTable<>();

    public LoadHistoryGrpc(Calls calls) {
        this.calls = calls;
    }

    /** What is copied under the state's lock; the arithmetic follows outside of it. */
    private record Reading(Host host, int sessions) {
        static List<Reading> of(Collection<Host> hosts, BrokerView view) {
            return hosts.stream()
                    .map(host -> new Reading(host, view.seats(host.id()).taken()))
                    .toList();
        }

        Sample sample() {
            return Sample.of(host, sessions);
        }
    }

    /** What a request names. It has no hosts, not even an empty list, if it does not exist. */
    private record Subject(
            Series series, Function<BrokerView, Optional<Collection<Host>>> hosts, Optional<Refusal> notFound) {}

    /** Adds the present state to the history, on the given thread. */
    public void sample(Executor thread) {
        // After a restart, a stale read would meet the past sessions of the log that is being replayed.
        var _ = calls.open(TICK)
                .read(Freshness.LINEARIZABLE, view -> Reading.of(view.hosts(), view))
                .thenAcceptAsync(found -> add(found.value()), thread)
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        LOG.warn("could not sample the load history: {}", failure.toString());
                    }
                });
    }

    private void add(List<Reading> readings) {
        Map<HostId, Sample> byHost = new HashMap<>();
        Map<Optional<PoolId>, Collection<Sample>> byPool = new HashMap<>();
        for (Reading reading : readings) {
            Sample sample = reading.sample();
            byHost.put(reading.host().id(), sample);
            byPool.computeIfAbsent(Optional.of(reading.host().pool()), pool -> new ArrayList<>())
                    .add(sample);
        }
        byPool.put(Optional.empty(), byHost.values());
        Instant now = calls.clock().instant();
        hosts.add(now, byHost);
        pools.add(now, Maps.transformValues(byPool, Sample::ofAll));
    }

    @Override
    public void getLoadHistory(GetLoadHistoryRequest request, StreamObserver<GetLoadHistoryResponse> observer) {
        calls.answer(observer, call -> {
            Subject subject = new FieldChecks().required("name", () -> subject(request.getName()));
            return call.read(
                            request.getConsistency(),
                            view -> subject.hosts().apply(view).map(found -> Reading.of(found, view)))
                    .thenApply(found -> {
                        List<Reading> current = found.value()
                                .orElseThrow(
                                        () -> ApiException.of(subject.notFound().orElseThrow()));
                        return response(subject.series(), current)
                                .setHeader(call.header(found))
                                .build();
                    });
        });
    }

    private Subject subject(String name) {
        if (name.isEmpty()) {
            return new Subject(pools.get(Optional.empty()), view -> Optional.of(view.hosts()), Optional.empty());
        }
        if (name.startsWith("hosts/")) {
            HostId id = Names.host(name);
            return new Subject(
                    hosts.get(id),
                    view -> view.host(id).map(List::of),
                    Optional.of(Refusal.of(RefusalReason.HOST_NOT_FOUND, "host", id)));
        }
        PoolId id = Names.pool(name);
        return new Subject(
                pools.get(Optional.of(id)),
                view -> view.pool(id).map(pool -> view.hostsOf(id)),
                Optional.of(Refusal.of(RefusalReason.POOL_NOT_FOUND, "pool", id)));
    }

    /** Includes the present, so that a chart does not lag behind the table beside it. */
    private GetLoadHistoryResponse.Builder response(Series series, List<Reading> current) {
        series.add(
                calls.clock().instant(),
                Sample.ofAll(current.stream().map(Reading::sample).toList()));
        GetLoadHistoryResponse.Builder response =
                GetLoadHistoryResponse.newBuilder().setStep(Times.of(series.step()));
        series.intervals().forEach((start, peaks) -> response.addIntervals(toProto(start, peaks)));
        return response;
    }

    private static LoadInterval toProto(Instant start, Sample peaks) {
        LoadInterval.Builder interval = LoadInterval.newBuilder()
                .setStartTime(Times.of(new LogTime(start.toEpochMilli())))
                .setSessions(peaks.sessions());
        if (peaks.cpuPermille() != Sample.UNKNOWN) {
            interval.setLoadKnown(true).setCpuPermille(peaks.cpuPermille()).setMemoryPermille(peaks.memoryPermille());
        }
        if (peaks.logonMillis() != Sample.UNKNOWN) {
            interval.setLogonDuration(Times.of(Duration.ofMillis(peaks.logonMillis())));
        }
        return interval.build();
    }
}
