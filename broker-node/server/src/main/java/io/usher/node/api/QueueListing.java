package io.usher.node.api;

import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.QueueEntry;
import io.usher.core.model.session.QueueEntryId;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.power.QueueOutlook;
import io.usher.proto.v1.ListQueueEntriesRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Lists the users who wait in queues. Filters are joined by AND; an empty one allows all. */
record QueueListing(Optional<PoolId> pool, Optional<ResourceId> resource, Optional<UserName> user) {

    static QueueListing of(ListQueueEntriesRequest request) {
        FieldChecks checks = new FieldChecks();
        Supplier<Optional<PoolId>> pool = checks.check("pool", () -> Names.optional(request.getPool(), Names::pool));
        Supplier<Optional<ResourceId>> resource =
                checks.check("resource", () -> Names.optional(request.getResource(), Names::resource));
        Supplier<Optional<UserName>> user = checks.check("user", () -> Names.optional(request.getUser(), Names::user));
        return checks.result(() -> new QueueListing(pool.get(), resource.get(), user.get()));
    }

    static Page page(ListQueueEntriesRequest request) {
        return Page.of(
                request.getPageSize(),
                request.getPageToken(),
                "ListQueueEntries",
                request.getPool(),
                request.getResource(),
                request.getUser());
    }

    Listing<io.usher.proto.v1.QueueEntry> query(BrokerView view, Page page) {
        Optional<QueueEntryId> after = page.after().map(QueueEntryId::parse);
        List<QueueEntry> oneMore = view.queueEntries().stream()
                .filter(entry -> after.map(id -> entry.id().compareTo(id) > 0).orElse(true))
                .filter(entry -> isWanted(view, entry))
                .limit(page.size() + 1L)
                .toList();
        List<QueueEntry> objects = oneMore.subList(0, Math.min(page.size(), oneMore.size()));
        Optional<String> last = oneMore.size() > page.size()
                ? Optional.of(objects.get(objects.size() - 1).id().toString())
                : Optional.empty();
        return new Listing<>(objects, last).map(new QueueOutlook(view)::describe);
    }

    private boolean isWanted(BrokerView view, QueueEntry entry) {
        return user.map(wanted -> view.names().isSame(wanted, entry.user())).orElse(true)
                && resource.map(entry.resource()::equals).orElse(true)
                && pool.map(wanted -> view.resource(entry.resource()).stream()
                                .anyMatch(found -> found.settings().pools().contains(wanted)))
                        .orElse(true);
    }
}
