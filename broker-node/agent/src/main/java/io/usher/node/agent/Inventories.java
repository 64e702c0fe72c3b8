package io.usher.node.agent;

import com.google.common.collect.Iterables;
import io.usher.core.command.ReportInventory;
import io.usher.core.model.session.Fence;
import io.usher.node.agent.launch.SessionEnds;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.LogonOutcome;
import io.usher.proto.v1.PartialInventory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides when to send the brokers an inventory of the sessions on the host: after a registration, when something
 * changed, when a broker asks, and at regular intervals. After a change it sends only that. One inventory is in flight
 * at a time, and none is sent while a ticket redemption is unanswered. Orders are executed for one answer at a time.
 * Used by the loop alone.
 */
final class Inventories {
    // A session takes time to end. Asking for the same orders repeatedly would only fill the log.
    private static final Duration AFTER_ORDERS = Duration.ofMillis(250);
    private static final Duration AFTER_FAILED_ORDERS = Duration.ofSeconds(1);
    /** Longest time until the agent asks again for orders that have had no visible effect. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    private final Presence presence;
    private final Redemptions redemptions;
    private final Orders orders;
    private final LogonWatch health;
    private final SessionEnds ends;
    private final Wiring wiring;
    private final ReportedSessions reported = new ReportedSessions();
    private Optional<Sent> inFlight = Optional.empty();
    private Optional<Duration> reportedAt = Optional.empty();
    private String ordersDone = "";
    private boolean isDue = true;
    private Duration notBefore = Duration.ZERO;
    private List<ConnectResponse.Order> standing = List.of();
    private Duration pause = AFTER_ORDERS;
    private Optional<Duration> askAgainAt = Optional.empty();
    private boolean isTaken;
    private boolean isCarryingOut;

    /** Results of orders that the brokers have not received yet, by order. */
    private final Map<String, ConnectRequest.ActionReport> reports = new LinkedHashMap<>();

    /**
     * An inventory in progress.
     *
     * @param all the sessions of the host, of which a partial inventory has only some
     * @param takesOrders whether it reports the results of all earlier orders. The answer of brokers to one that does
     *     not may include orders that have been tried meanwhile, and that they withdraw when they hear of it
     */
    private record Sent(
            ConnectRequest.Inventory message, List<ConnectRequest.InventoryEntry> all, boolean takesOrders) {}

    /**
     * Connects the inventories with the rest of the agent.
     *
     * @param interval longest time between two full ones
     * @param entries lists the sessions
     * @param nextEpoch numbers the agent's messages
     * @param send sends to the broker, if there is one
     * @param carriedOut is told, off the loop, whether all orders of an answer were carried out
     */
    record Wiring(
            Duration interval,
            Supplier<List<ConnectRequest.InventoryEntry>> entries,
            LongSupplier nextEpoch,
            Consumer<ConnectRequest> send,
            Consumer<OrdersDone> carriedOut) {}

    /**
     * Orders of one answer have been tried.
     *
     * @param asOf what to report once all are done
     * @param carried their results
     */
    record OrdersDone(String asOf, Orders.Carried carried) {}

    Inventories(
            Presence presence,
            Redemptions redemptions,
            Orders orders,
            LogonWatch health,
            SessionEnds ends,
            Wiring wiring) {
        this.ends = ends;
        this.health = health;
        this.presence = presence;
        this.redemptions = redemptions;
        this.orders = orders;
        this.wiring = wiring;
    }

    /** Starts a new stream: messages in progress may be lost. */
    void startOver() {
        inFlight = Optional.empty();
        reported.startOver();
        isDue = true;
    }

    /** Starts a new registration: its orders are counted from the beginning, and it has sent no inventory yet. */
    void registeredAnew() {
        ordersDone = "";
        standing = List.of();
        isTaken = false;
    }

    /** Whether brokers have accepted an inventory of the present registration. */
    boolean isTaken() {
        return isTaken;
    }

    void due() {
        isDue = true;
    }

    /** Sends an inventory if it is time for one. */
    void sendIfDue(Duration now) {
        takeUnserved();
        boolean hasHealthNews = health.poll();
        boolean mustWait = inFlight.isPresent() || redemptions.isAnyPending() || now.compareTo(notBefore) < 0;
        if (!ends.settle(now) || mustWait || !presence.isKnown() || presence.isAnyUnnamed()) {
            return;
        }
        List<ConnectRequest.InventoryEntry> entries = wiring.entries().get();
        boolean isOld = reportedAt
                .map(at -> now.minus(at).compareTo(wiring.interval()) >= 0)
                .orElse(true);
        boolean asksAgain = askAgainAt.filter(at -> now.compareTo(at) >= 0).isPresent();
        // The brokers know an arrival from its ticket, but one that is over already is in no list of changes.
        Set<String> departed = redemptions.takeConfirmed();
        entries.forEach(entry -> departed.remove(entry.getSession()));
        if (isDue || asksAgain || isOld || !departed.isEmpty()) {
            send(entries, Optional.empty(), now);
        } else if (hasHealthNews || reported.hasNews(entries)) {
            // Only the answer to a full inventory tells which orders still stand.
            boolean hasOrders = !standing.isEmpty() || !reports.isEmpty();
            send(entries, hasOrders ? Optional.empty() : reported.changes(entries), now);
        }
    }

    private void send(
            List<ConnectRequest.InventoryEntry> entries, Optional<ReportedSessions.Changes> changes, Duration now) {
        var inventory = ConnectRequest.Inventory.newBuilder()
                .setEpoch(wiring.nextEpoch().getAsLong())
                .setOrdersDone(ordersDone);
        if (changes.isPresent()) {
            inventory
                    .addAllEntries(changes.get().entries())
                    .setPartial(PartialInventory.newBuilder()
                            .addAllGoneSessions(changes.get().gone()));
        } else {
            isDue = false;
            askAgainAt = Optional.empty();
            reportedAt = Optional.of(now);
            inventory
                    .addAllEntries(entries)
                    .addAllReports(Iterables.limit(reports.values(), ReportInventory.MAX_ENTRIES));
        }
        health.report(ends.crashed(entries)).ifPresent(inventory::setHealth);
        Sent sent = new Sent(inventory.build(), entries, !isCarryingOut);
        inFlight = Optional.of(sent);
        wiring.send()
                .accept(ConnectRequest.newBuilder().setInventory(sent.message()).build());
    }

    void takeUnserved() {
        redemptions.takeUnserved().forEach(this::unserved);
    }

    /** The brokers are told at once, so that the next attempt of the user ends at another host. */
    private void unserved(Fence assignment, Redemptions.Unserved logon) {
        health.ended(
                logon.session(),
                logon.wasAnswered() ? LogonOutcome.LOGON_OUTCOME_NO_DESKTOP : LogonOutcome.LOGON_OUTCOME_NO_RESPONSE);
        String why = logon.wasAnswered() ? "the session host started no desktop" : "the session host does not answer";
        String id = assignment.position().toString();
        reports.put(
                id,
                ConnectRequest.ActionReport.newBuilder()
                        .setOrderId(id)
                        .setFailure(why)
                        .build());
        isDue = true;
    }

    void answered(ConnectResponse.InventoryTaken taken) {
        if (inFlight.filter(sent -> sent.message().getEpoch() == taken.getEpoch())
                .isEmpty()) {
            return;
        }
        Sent sent = inFlight.get();
        ConnectRequest.Inventory message = sent.message();
        inFlight = Optional.empty();
        isTaken = true;
        if (message.hasHealth()) {
            health.delivered(message.getHealth());
            ends.delivered(message.getHealth().getCrashedSessionsList());
        }
        message.getReportsList().forEach(report -> reports.remove(report.getOrderId(), report));
        boolean isAgreed = reported.answered(sent.all(), message.getEntriesList(), taken);
        if (message.hasPartial()) {
            isDue |= !isAgreed || taken.getOrdersCount() > 0;
            return;
        }
        presence.bind(taken.getBindingsList());
        takeOrders(taken, sent.takesOrders());
    }

    private void takeOrders(ConnectResponse.InventoryTaken taken, boolean takesOrders) {
        if (!taken.getOrdersList().equals(standing)) {
            standing = taken.getOrdersList();
            pause = AFTER_ORDERS;
        }
        if (!takesOrders) {
            isDue |= !isCarryingOut; // Orders were tried meanwhile: without this, new ones would be fetched late.
            return; // Orders that are still valid are sent again when the present ones have been tried.
        }
        if (taken.getOrdersCount() == 0) {
            ordersDone = taken.getAsOf();
            return;
        }
        orders.carryOut(
                taken.getOrdersList(), carried -> wiring.carriedOut().accept(new OrdersDone(taken.getAsOf(), carried)));
        isCarryingOut = true;
    }

    /**
     * Orders were tried: the next inventory reports their results, but not before they can be seen. Ending a session
     * may wait for its user, so the same orders are asked for less and less often.
     */
    void carriedOut(OrdersDone done, Duration now) {
        isCarryingOut = false;
        orders.tried(done.carried());
        boolean all = done.carried().all();
        if (all) {
            ordersDone = done.asOf();
        }
        done.carried().reports().forEach(report -> reports.put(report.getOrderId(), report));
        notBefore = now.plus(all ? AFTER_ORDERS : AFTER_FAILED_ORDERS);
        askAgainAt = Optional.of(now.plus(pause));
        Duration longer = pause.multipliedBy(2);
        pause = longer.compareTo(LONGEST_PAUSE) < 0 ? longer : LONGEST_PAUSE;
    }
}
