package io.usher.core.state;

import io.usher.core.model.resource.Filter;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What every assignment needs to know about all resources and folders, without a search through them. */
final class ResourceIndex {

    private final SortedMap<ResourceId, Resource> blocking = new TreeMap<>();
    private final SortedMap<String, Integer> usesOfZones = new TreeMap<>();
    private List<String> zones = List.of();

    void replace(Optional<Resource> before, Optional<Resource> after) {
        before.ifPresent(resource -> blocking.remove(resource.id()));
        after.filter(resource -> !resource.settings().blockedTransfers().isEmpty())
                .ifPresent(resource -> blocking.put(resource.id(), resource));
        replaceFilter(
                before.map(resource -> resource.settings().filter()),
                after.map(resource -> resource.settings().filter()));
    }

    void replaceFilter(Optional<Filter> before, Optional<Filter> after) {
        before.stream().flatMap(Filter::zones).forEach(zone -> usesOfZones.merge(zone, -1, Integer::sum));
        after.stream().flatMap(Filter::zones).forEach(zone -> usesOfZones.merge(zone, 1, Integer::sum));
        usesOfZones.values().removeIf(uses -> uses == 0);
        zones = List.copyOf(usesOfZones.keySet());
    }

    Collection<Resource> blocking() {
        return Collections.unmodifiableCollection(blocking.values());
    }

    List<String> zones() {
        return zones;
    }
}
