package io.usher.node.agent;

import com.google.common.cache.CacheBuilder;
import io.usher.core.model.LogPosition;
import io.usher.core.model.session.SessionId;
import io.usher.node.agent.session.OverdueRequests;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.UserMessage;
import io.usher.node.process.BootClock;
import io.usher.node.process.DaemonThreads;
import io.usher.node.process.FailureWords;
import io.usher.proto.v1.ConnectRequest.ActionReport;
import io.usher.proto.v1.ConnectResponse.Order;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the orders of brokers. Repeating an order is harmless, except for messages and restarts, whose results
 * are remembered as long as the agent runs.
 *
 * <p>A session may refuse to end, as when an application asks whether to save and gets no answer. While the agent tries
 * to end it, its user is admitted nowhere, so the order fails after a while, and the user can return to the session.
 */
final class Orders {
    private static final Logger LOG = LoggerFactory.getLogger(Orders.class);
    private static final int MAX_REMEMBERED = 10_000;
    /** Maximum number of users who are shown a message concurrently. */
    private static final int MESSAGES_AT_A_TIME = 8;
    /** Longer than systemd gives a service to stop, and longer than the default timeout of an action. */
    private static final Duration MAX_TIME_TO_END = Duration.ofMinutes(5);
    /**
     * Time limit for the orders of one answer; after that no further one is started. Meanwhile the sessions are not
     * observed, and brokers may have withdrawn the remaining orders.
     */
    private static final Duration MAX_TIME_AT_ONCE = Duration.ofSeconds(10);

    private final SessionSource source;
    private final Executor sources;
    private final Presence presence;
    private final RefusedSessions refusedSessions;
    private final BootClock clock;
    private final OverdueRequests ends;
    /** Read by one attempt at a time, while no message is in progress. */
    private final Map<String, ActionReport> remembered = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumSize(MAX_REMEMBERED)
            .<String, ActionReport>build()
            .asMap();

    /**
     * Results of orders.
     *
     * @param all whether all of them were carried out
     * @param reports results for the brokers
     * @param toEnd sessions that were to end, with the position of the order
     * @param notEnded those of them that could not be ended
     */
    record Carried(
            boolean all, List<ActionReport> reports, Map<SessionId, LogPosition> toEnd, Set<SessionId> notEnded) {}

    Orders(
            SessionSource source,
            Executor sources,
            Presence presence,
            RefusedSessions refusedSessions,
            BootClock clock) {
        this.source = source;
        this.sources = sources;
        this.presence = presence;
        this.refusedSessions = refusedSessions;
        this.clock = clock;
        this.ends = new OverdueRequests(clock);
    }

    /**
     * Starts to carry out orders, on the loop; passes on their results, off the loop. Orders for a user who is still
     * arriving wait until the desktop runs: brokers send them again.
     */
    void carryOut(List<Order> orders, Consumer<Carried> carried) {
        List<Order> forSource = new ArrayList<>();
        Map<SessionId, LogPosition> toEnd = new TreeMap<>();
        for (Order order : orders) {
            if (endsSession(order)) {
                SessionId session = AgentResourceNames.session(order.getSession());
                LogPosition position = LogPosition.parse(order.getOrderId());
                toEnd.put(session, position);
                refusedSessions.add(session, position);
            }
            boolean hasKey = !order.getKey().isEmpty() && !Presence.isOfArrival(order.getKey());
            if (hasKey && (endsSession(order) || order.getKind() == Order.Kind.KIND_DISCONNECT)) {
                presence.closeArrivingClients(AgentResourceNames.session(order.getSession()));
            }
            if (hasKey || order.getKind() == Order.Kind.KIND_REBOOT) {
                forSource.add(order);
            }
        }
        boolean isAnyTooEarly = orders.stream().anyMatch(this::isTooEarly);
        sources.execute(() -> {
            Carried result = new Carried(false, List.of(), toEnd, Set.of());
            try {
                result = carryOutAll(forSource, toEnd, !isAnyTooEarly);
            } finally {
                carried.accept(result); // Even after a failure: until this call no other orders are accepted.
            }
        });
    }

    /**
     * Records the results of orders, on the loop. Brokers withdraw an order that failed, and the session may be entered
     * again. If an order was tried twice, the last attempt counts.
     */
    void tried(Carried carried) {
        carried.toEnd().forEach(refusedSessions::add);
        carried.notEnded().forEach(refusedSessions::remove);
    }

    private static boolean endsSession(Order order) {
        return order.getKind() == Order.Kind.KIND_LOG_OFF || order.getKind() == Order.Kind.KIND_RESET;
    }

    /** Whether an order is for a desktop that does not run yet, although its user has been admitted. */
    private boolean isTooEarly(Order order) {
        return Presence.isOfArrival(order.getKey())
                || (endsSession(order) && presence.isArriving(AgentResourceNames.session(order.getSession())));
    }

    private synchronized Carried carryOutAll(List<Order> orders, Map<SessionId, LogPosition> toEnd, boolean isInTime) {
        ends.retain(orders.stream().map(Order::getOrderId).collect(Collectors.toSet()));
        showMessages(orders);
        Duration end = clock.sinceBoot().plus(MAX_TIME_AT_ONCE);
        boolean all = isInTime;
        List<ActionReport> reports = new ArrayList<>();
        Set<SessionId> notEnded = new TreeSet<>();
        for (Order order : newFirst(orders)) {
            if (!reports.isEmpty() && clock.sinceBoot().compareTo(end) > 0) {
                all = false; // Brokers send orders that are still valid again.
                break;
            }
            ActionReport report =
                    Optional.ofNullable(remembered.get(order.getOrderId())).orElseGet(() -> attempt(order));
            reports.add(report);
            boolean isDone = report.getFailure().isEmpty();
            all &= isDone;
            if (!isDone && endsSession(order)) {
                notEnded.add(AgentResourceNames.session(order.getSession()));
            }
        }
        return new Carried(all, reports, toEnd, notEnded);
    }

    /**
     * Otherwise sessions that are slow to accept the request, repeatedly, would keep the other orders waiting forever.
     */
    private List<Order> newFirst(List<Order> orders) {
        return orders.stream()
                .sorted(Comparator.comparing(order -> ends.isAsked(order.getOrderId())))
                .toList();
    }

    /**
     * Shows several messages in parallel, before any other order, and remembers the results. On a display each takes
     * most of a second: one after another, the messages to a full host would come too late. Messages to one session
     * keep their order.
     */
    private void showMessages(List<Order> orders) {
        List<Order> messages = orders.stream()
                .filter(order -> order.getKind() == Order.Kind.KIND_MESSAGE)
                .filter(order -> !remembered.containsKey(order.getOrderId()))
                .toList();
        if (messages.size() < 2) {
            return; // Shown with the others of its session.
        }
        ExecutorService threads = Executors.newFixedThreadPool(
                Math.min(messages.size(), MESSAGES_AT_A_TIME), DaemonThreads.named("agent-messages"));
        try {
            Map<String, List<Order>> bySession = messages.stream().collect(Collectors.groupingBy(Order::getKey));
            CompletableFuture.allOf(bySession.values().stream()
                            .map(own -> CompletableFuture.runAsync(() -> own.forEach(this::attempt), threads))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        } finally {
            threads.shutdown();
        }
    }

    private ActionReport attempt(Order order) {
        ActionReport.Builder report = ActionReport.newBuilder().setOrderId(order.getOrderId());
        try {
            tellSource(order);
        } catch (SessionSourceException e) {
            LOG.warn("order={} for session={} failed", order.getOrderId(), order.getSession(), e);
            report.setFailure(FailureReason.of(e));
        } catch (RuntimeException e) {
            LOG.error("order={} for session={} caused an unexpected error", order.getOrderId(), order.getSession(), e);
            report.setFailure(FailureReason.of(new SessionSourceException(
                    SessionSourceException.Kind.FAILED, "the agent failed, see its log: " + FailureWords.of(e), e)));
        }
        boolean once = order.getKind() == Order.Kind.KIND_MESSAGE || order.getKind() == Order.Kind.KIND_REBOOT;
        if (once) {
            remember(report.build());
        }
        return report.build();
    }

    private void remember(ActionReport report) {
        remembered.put(report.getOrderId(), report);
    }

    private void tellSource(Order order) throws SessionSourceException {
        LOG.info(
                "order={} kind={} session={} key={}",
                order.getOrderId(),
                order.getKind(),
                order.getSession(),
                order.getKey());
        if (endsSession(order) && ends.isOverdue(order.getOrderId(), MAX_TIME_TO_END)) {
            ends.forget(order.getOrderId()); // If the order is still valid, it is tried again.
            throw new SessionSourceException(
                    SessionSourceException.Kind.FAILED,
                    "the session has not ended within " + MAX_TIME_TO_END.toMinutes()
                            + " minutes; an application may be waiting for user input");
        }
        switch (order.getKind()) {
            case KIND_LOG_OFF -> source.end(order.getKey());
            case KIND_RESET -> source.reset(order.getKey());
            case KIND_DISCONNECT -> source.disconnect(order.getKey());
            case KIND_MESSAGE -> source.message(order.getKey(), new UserMessage(order.getTitle(), order.getText()));
            case KIND_REBOOT -> source.reboot();
            case KIND_UNSPECIFIED, UNRECOGNIZED ->
                throw new SessionSourceException(
                        SessionSourceException.Kind.UNSUPPORTED,
                        "this agent does not know this kind of order; upgrade it");
        }
    }
}
