package io.usher.node.api.application;

import io.usher.core.model.host.Host;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.TemplateVersion;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.state.BrokerView;
import io.usher.node.api.application.TemplateCatalog.CatalogKey;
import io.usher.node.wire.ApplicationLists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A version of a template whose applications a broker should know.
 *
 * @param sources the running clones that can tell, unused ones first
 * @param commandLines of the applications that are published from its pool
 */
record WantedCatalog(CatalogKey key, List<Host> sources, List<String> commandLines) {
    private static final int MAX_CATALOGS = 128;

    /** Returns the versions in use, then the previous ones and the older ones that still have clones. */
    static List<WantedCatalog> all(BrokerView view) {
        List<WantedCatalog> inUse = new ArrayList<>();
        List<WantedCatalog> others = new ArrayList<>();
        for (Pool pool : view.pools()) {
            if (pool.rollout().inUse().findAny().isPresent()) {
                List<WantedCatalog> ofPool = of(view, pool);
                int count = (int) pool.rollout().inUse().count();
                inUse.addAll(ofPool.subList(0, count));
                others.addAll(ofPool.subList(count, ofPool.size()));
            }
        }
        return Stream.concat(inUse.stream(), others.stream())
                .limit(MAX_CATALOGS)
                .toList();
    }

    private static List<WantedCatalog> of(BrokerView view, Pool pool) {
        List<Host> clones = view.hostsOf(pool.id()).stream()
                .filter(host -> host.cloned().isPresent())
                .toList();
        List<String> commandLines = view.resources().stream()
                .filter(resource -> resource.kind() == ResourceKind.APPLICATION)
                .filter(resource -> resource.settings().pools().contains(pool.id()))
                .map(resource -> resource.settings().commandLine())
                .limit(ApplicationLists.MAX_ENTRIES)
                .toList();
        Stream<Machine> known = Stream.concat(pool.rollout().inUse(), pool.rollout().previous().stream())
                .map(TemplateVersion::template);
        return Stream.concat(known, clones.stream().map(WantedCatalog::templateOf))
                .distinct()
                .map(template ->
                        new WantedCatalog(new CatalogKey(pool.id(), template), sources(clones, template), commandLines))
                .toList();
    }

    private static List<Host> sources(List<Host> clones, Machine template) {
        return clones.stream()
                .filter(host -> templateOf(host).equals(template) && isSource(host))
                .sorted(Comparator.comparing(host -> host.use() == MachineUse.USED))
                .toList();
    }

    /** The owner of a personal desktop may be root there, and must not choose what administrators publish. */
    private static boolean isSource(Host host) {
        return host.isUp() && !host.hasOwnersFiles();
    }

    private static Machine templateOf(Host clone) {
        return clone.cloned().map(HostClone::template).orElseThrow();
    }
}
