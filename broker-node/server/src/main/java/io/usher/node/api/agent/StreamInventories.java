package io.usher.node.api.agent;

import io.usher.core.DryRun;
import io.usher.core.command.Answer.InventoryTaken;
import io.usher.core.command.Reply;
import io.usher.core.command.ReportInventory;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.mapping.AgentMapping;
import io.usher.node.api.mapping.HealthMapping;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ConnectRequest;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Deduplicates the inventories of one stream. Agents repeat theirs twice a minute, so an idle site would write all its
 * sessions to the log that often. An inventory that would change nothing gets the previous answer instead.
 *
 * <p>The log then lacks its epoch, by which older messages that are still in flight are refused. There are none: the
 * epochs since the committed inventory were all answered here. A broker that is behind may miss an order, and tells the
 * agent of it when it has caught up.
 */
final class StreamInventories {

    /**
     * The latest inventory of the stream.
     *
     * @param entries their hash; saves deciding a changed inventory twice, and proves nothing. Empty after a partial
     *     one
     * @param committedEpoch of the latest inventory that is in the log
     * @param asOf position of that one
     */
    private record Latest(long epoch, OptionalInt entries, long committedEpoch, LogPosition asOf) {}

    private final FailureCauses causes;

    // A stream handles one message at a time, on changing threads.
    private volatile Optional<Latest> latest = Optional.empty();

    StreamInventories(FailureCauses causes) {
        this.causes = causes;
    }

    /** The host registers, so its next inventory is committed. */
    void forget() {
        latest = Optional.empty();
    }

    /** Returns the core's answer, even a refusal. */
    CompletionStage<Reply> take(Call call, ConnectRequest.Inventory message, HostId host, HostIncarnation incarnation) {
        ReportInventory listed = AgentMapping.toCommand(message, host, incarnation);
        ReportInventory plain = message.hasPartial() ? AgentMapping.withPartial(listed, message.getPartial()) : listed;
        ReportInventory reported =
                HelperMessages.hasReports(message) ? HelperMessages.withReports(plain, message) : plain;
        ReportInventory inventory = message.hasHealth()
                ? reported.with(HealthMapping.toReport(message.getHealth(), call.siteLevel()))
                : reported;
        if (message.getEntriesList().stream().noneMatch(ConnectRequest.InventoryEntry::hasFailedLaunch)) {
            return take(call, inventory);
        }
        return call.read(Freshness.STALE, view -> HelperMessages.withCauses(inventory, view, causes))
                .thenCompose(explained -> take(call, explained.value()));
    }

    private CompletionStage<Reply> take(Call call, ReportInventory inventory) {
        if (inventory.partial().isPresent()) {
            forget();
            return commit(call, inventory, OptionalInt.empty());
        }
        OptionalInt entries = OptionalInt.of(inventory.entries().hashCode());
        Optional<Latest> before = latest.filter(last -> last.epoch() + 1 == inventory.epoch())
                .filter(last -> last.entries().isEmpty() || last.entries().equals(entries))
                .filter(last -> inventory.reports().isEmpty());
        forget();
        if (before.isEmpty()) {
            return commit(call, inventory, entries);
        }
        Latest last = before.get();
        return call.read(Freshness.STALE, view -> repeated(view, inventory, last))
                .thenCompose(found -> {
                    if (found.value().isEmpty()) {
                        return commit(call, inventory, entries);
                    }
                    latest = Optional.of(new Latest(inventory.epoch(), entries, last.committedEpoch(), last.asOf()));
                    return CompletableFuture.completedFuture(found.value().get());
                });
    }

    private static Optional<Reply> repeated(BrokerView view, ReportInventory inventory, Latest last) {
        return view.host(inventory.host())
                .filter(host -> host.status().epoch() == last.committedEpoch())
                .flatMap(host -> DryRun.withoutNews(view, inventory))
                .map(taken -> new InventoryTaken(last.asOf(), taken.orders(), taken.bindings()));
    }

    private CompletionStage<Reply> commit(Call call, ReportInventory inventory, OptionalInt entries) {
        return call.submit(inventory).thenApply(committed -> {
            if (committed.reply() instanceof InventoryTaken taken
                    && taken.orders().isEmpty()) {
                latest = Optional.of(new Latest(inventory.epoch(), entries, inventory.epoch(), taken.asOf()));
            }
            return committed.reply();
        });
    }
}
