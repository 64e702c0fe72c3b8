package io.usher.core.model.resource;

import io.usher.core.model.pool.PoolId;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The transfers that are blocked in each pool. The resources of a pool share its users' sessions and files, so what one
 * of them blocks is blocked for all, even while that one is disabled. Immutable.
 */
public final class PoolBlocks {

    /** For each pool and transfer, the first resource that blocks it. */
    private final SortedMap<PoolId, SortedMap<Transfer, ResourceId>> sources = new TreeMap<>();

    /** A block that a resource has because another one in its pool sets it. */
    public record Inherited(Transfer transfer, PoolId pool, ResourceId source) {}

    /** The blocks of these resources, whatever the site's feature level. */
    public PoolBlocks(Collection<Resource> resources) {
        for (Resource resource : resources) {
            for (Transfer transfer : resource.settings().blockedTransfers()) {
                for (PoolId pool : resource.settings().pools()) {
                    sources.computeIfAbsent(pool, first -> new TreeMap<>()).putIfAbsent(transfer, resource.id());
                }
            }
        }
    }

    /** What a resource blocks beyond its own settings. All its pools count: a client is admitted before placement. */
    public List<Inherited> inherited(Resource resource) {
        return Transfer.ALL.stream()
                .filter(transfer -> !resource.settings().blockedTransfers().contains(transfer))
                .flatMap(transfer -> resource.settings().pools().stream()
                        .flatMap(pool -> Stream.ofNullable(sources.get(pool))
                                .flatMap(blocks -> Stream.ofNullable(blocks.get(transfer)))
                                .map(source -> new Inherited(transfer, pool, source)))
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
