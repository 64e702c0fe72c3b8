package io.usher.node.api.watch;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.usher.core.command.KeepWaiting;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Assignments;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Tickets;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.AssignmentFormats;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.power.QueueOutlook;
import io.usher.node.api.watch.AssignmentWatch.Look;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.ResponseHeader;
import io.usher.proto.v1.WatchAssignmentRequest;
import io.usher.proto.v1.WatchAssignmentResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies the waiting clients that are connected to this broker of their position and the result, and reports to the
 * site that they are connected. Reads the current state at intervals, for all of them together: nothing is remembered
 * from one read to the next, so that a client may continue with another broker at any time. Thread-safe.
 */
public final class AssignmentWatches {

    /** How often the state is read. */
    public static final Duration TICK = Duration.ofMillis(200);

    /** Limit of clients on one broker. */
    static final int MAX_WATCHES = 10_000;

    /**
     * Limit of clients for one place in the queue: a user has one, and some may be left over from broken connections.
     */
    public static final int MAX_WATCHES_OF_A_PLACE = 8;

    /** In ticks: three renewals within the lease of a place. */
    private static final int RENEWAL = 50;
    /** Renewals in a row that may fail: a place is kept for as long as three of them take. */
    private static final int MAX_FAILED = 2;
    /** In ticks: often enough for a client to know that its broker is alive. */
    private static final int SIGN_OF_LIFE = 10;

    private static final Logger LOG = LoggerFactory.getLogger(AssignmentWatches.class);

    private final Calls calls;
    private final Assignments assignments;
    private final Set<AssignmentWatch> watches = ConcurrentHashMap.newKeySet();
    /** The number of clients for each place. */
    private final Map<QueueEntryId, Integer> ofPlaces = new ConcurrentHashMap<>();

    private final AtomicBoolean busy = new AtomicBoolean();
    private final AtomicLong looks = new AtomicLong();
    private final AtomicInteger failedRenewals = new AtomicInteger();

    /** Starts without clients. */
    public AssignmentWatches(Calls calls, Tickets tickets) {
        this.calls = calls;
        this.assignments = new Assignments(tickets);
    }

    /** Reads the state once. To be called every {@link #TICK}. */
    public void tick() {
        if (watches.isEmpty()) {
            failedRenewals.set(0);
            return;
        }
        if (!busy.compareAndSet(false, true)) {
            return;
        }
        Call call = calls.open(calls.settings().defaultDeadline());
        long look = looks.incrementAndGet();
        List<AssignmentWatch> present = List.copyOf(watches);
        call.read(Freshness.STALE, view -> look(view, present))
                .thenAccept(found -> tell(call, found, look % SIGN_OF_LIFE == 0))
                .whenComplete((done, failure) -> {
                    busy.set(false);
                    if (failure != null) {
                        LOG.debug("waiting clients were not notified this time", failure);
                    }
                });
        if (look % RENEWAL == 0) {
            renew(call, present);
        }
    }

    /** Ends every watch, because the broker stops or has stalled; their clients continue with another one. */
    public void stop() {
        watches.forEach(watch -> watch.fail(ApiException.of(ErrorReason.ERROR_REASON_NOT_READY)));
    }

    public void start(WatchAssignmentRequest request, StreamObserver<WatchAssignmentResponse> observer) {
        ServerCallStreamObserver<WatchAssignmentResponse> client =
                (ServerCallStreamObserver<WatchAssignmentResponse>) observer;
        AssignmentWatch watch;
        try {
            QueueEntryId id = new FieldChecks().required("name", () -> Names.queueEntry(request.getName()));
            watch = new AssignmentWatch(id, AssignmentFormats.of(request), client);
            checkAdmission();
        } catch (RuntimeException e) {
            observer.onError(StatusMapping.toStatus(e));
            return;
        }
        client.setOnCancelHandler(() -> leave(watch));
        client.setOnCloseHandler(() -> leave(watch));
        Caller caller = Caller.current();
        Call call = calls.open(calls.settings().defaultDeadline());
        // Linearizable, since this broker may not have applied the command that created the place.
        call.read(Freshness.LINEARIZABLE, view -> look(view, List.of(watch)))
                .thenAccept(found -> {
                    found.value()
                            .values()
                            .forEach(look -> look.user().ifPresent(user -> caller.requireUser(user, call.names())));
                    // The owner of a place that does not exist yet is unknown.
                    if (found.value().values().stream()
                            .allMatch(look -> look.waiting().isPresent())) {
                        add(watch);
                    }
                    tell(call, found, true);
                })
                .exceptionally(failure -> {
                    watch.fail(failure);
                    return null;
                });
    }

    /** Runs under the read lock. */
    private static Map<AssignmentWatch, Look> look(BrokerView view, List<AssignmentWatch> watches) {
        QueueOutlook outlook = new QueueOutlook(view);
        Map<AssignmentWatch, Look> looks = new ConcurrentHashMap<>();
        watches.forEach(watch -> looks.put(watch, Look.at(view, watch.id(), outlook)));
        return looks;
    }

    private void tell(Call call, ReadResult<Map<AssignmentWatch, Look>> found, boolean evenIfKnown) {
        ResponseHeader header = call.header(found);
        found.value().forEach((watch, look) -> {
            if (look.waiting().isPresent()) {
                watch.tellPosition(header, look, evenIfKnown);
            } else {
                watch.finish(call, header, look.ended(), assignments);
                // The stream itself may last for as long as the client does not read the answer.
                remove(watch);
            }
        });
    }

    private void renew(Call call, List<AssignmentWatch> present) {
        TreeMap<QueueEntryId, AssignmentWatch> byEntry = new TreeMap<>();
        present.forEach(watch -> byEntry.put(watch.id(), watch));
        List<QueueEntryId> ids = List.copyOf(byEntry.keySet());
        List<CompletableFuture<?>> renewals = new ArrayList<>();
        for (int from = 0; from < ids.size(); from += KeepWaiting.MAX) {
            int to = Math.min(ids.size(), from + KeepWaiting.MAX);
            renewals.add(call.submit(new KeepWaiting(ids.subList(from, to))).toCompletableFuture());
        }
        var _ = CompletableFuture.allOf(renewals.toArray(CompletableFuture[]::new))
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        failedRenewals.set(0);
                    } else if (StatusMapping.isForWantOfAPrimary(failure)
                            && failedRenewals.incrementAndGet() >= MAX_FAILED) {
                        failedRenewals.set(0);
                        // An isolated broker would repeat an outdated position forever, while other users leave the
                        // queue.
                        LOG.warn(
                                "redirecting {} waiting clients to other brokers: no primary can be reached",
                                present.size());
                        present.forEach(watch -> {
                            watch.fail(ApiException.of(ErrorReason.ERROR_REASON_NOT_READY));
                            remove(watch);
                        });
                    }
                });
    }

    private void checkAdmission() {
        if (watches.size() >= MAX_WATCHES) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_OVERLOADED, new Detail("detail", MAX_WATCHES + " waiting clients"));
        }
    }

    private void add(AssignmentWatch watch) {
        ofPlaces.merge(watch.id(), 1, AssignmentWatches::oneMore);
        watches.add(watch);
        if (watch.isOver()) {
            // The client disconnected while its place was read.
            remove(watch);
        }
    }

    /** Runs for one request at a time for each place, so that the limit is exact. */
    private static int oneMore(int present, int one) {
        if (present >= MAX_WATCHES_OF_A_PLACE) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_OVERLOADED,
                    new Detail("detail", MAX_WATCHES_OF_A_PLACE + " clients waiting for the same assignment"));
        }
        return present + one;
    }

    private void remove(AssignmentWatch watch) {
        if (watches.remove(watch)) {
            ofPlaces.merge(watch.id(), -1, Integer::sum);
            ofPlaces.remove(watch.id(), 0);
        }
    }

    private void leave(AssignmentWatch watch) {
        watch.leave();
        remove(watch);
    }
}
