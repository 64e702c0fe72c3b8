package io.usher.core.model.resource;

import io.usher.core.model.pool.PoolId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The transfers that are blocked in each pool. The resources of a pool share its users' sessions and files, so what one
 * of them blocks is blocked for all, even while that one is disabled.
 *
 * @param sources for each pool and transfer, the first resource that blocks it
 */
public record PoolBlocks(List<Inherited> sources) {

    /** A block that a resource has because another one in its pool sets it. */
    public record Inherited(Transfer transfer, PoolId pool, ResourceId source) {}

    public PoolBlocks {
        sources = List.copyOf(sources);
    }

    /** The blocks of these resources, whatever the site's feature level. */
    public static PoolBlocks of(Collection<Resource> resources) {
        SortedSet<Inherited> first =
                new TreeSet<>(Comparator.comparing(Inherited::pool).thenComparing(Inherited::transfer));
        for (Resource resource : resources) {
            for (Transfer transfer : resource.settings().blockedTransfers()) {
                resource.settings().pools().forEach(pool -> first.add(new Inherited(transfer, pool, resource.id())));
            }
        }
        return new PoolBlocks(List.copyOf(first));
    }

    /** What a resource blocks beyond its own settings. All its pools count: a client is admitted before placement. */
    public List<Inherited> inherited(Resource resource) {
        return Transfer.ALL.stream()
                .filter(transfer -> !resource.settings().blockedTransfers().contains(transfer))
                .flatMap(transfer -> resource.settings().pools().stream()
                        .flatMap(pool -> sources.stream()
                                .filter(block -> block.transfer() == transfer
                                        && block.pool().equals(pool)))
                        .limit(1))
                .toList();
    }

    /** All that is blocked in the sessions of a resource. */
    public List<Transfer> effective(Resource resource) {
        List<Transfer> own = resource.settings().blockedTransfers();
        return sources.isEmpty()
                ? own
                : Transfer.sorted(
                        Stream.concat(own.stream(), inherited(resource).stream().map(Inherited::transfer))
                                .toList());
    }
}
