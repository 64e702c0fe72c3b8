package io.usher.node.api.application;

import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.MachineUse;
import io.usher.core.state.BrokerView;
import io.usher.node.api.agent.BrokerAgents;
import io.usher.node.api.application.TemplateCatalog.CatalogKey;
import io.usher.node.api.call.Calls;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.StoredCatalog;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps this broker's catalogs of templates up to date: from a clone while one runs, and else from the other brokers.
 * Every broker does that for itself, so a failover loses nothing. Blocks; not thread-safe.
 */
public final class CatalogKeeper {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);
    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(5);

    /** Another broker of the site. */
    @FunctionalInterface
    public interface OtherBroker {
        /** Empty if it has no newer catalog, or does not answer. */
        CompletionStage<Optional<StoredCatalog>> catalog(PoolId pool, Machine template, long knownRevision);
    }

    /** The latest attempt for a catalog, and when it is to be repeated. */
    private record Attempt(Optional<Host> source, List<String> commandLines, boolean isDone, Deadline repeat) {
        boolean asked(Host host) {
            return source.filter(last -> last.id().equals(host.id()))
                    .map(Host::incarnation)
                    .equals(Optional.of(host.incarnation()));
        }

        boolean stillHolds(WantedCatalog wanted) {
            boolean isSameSource = source.isEmpty()
                    ? wanted.sources().isEmpty()
                    : wanted.sources().stream().anyMatch(this::asked);
            return isSameSource && commandLines.equals(wanted.commandLines()) && !repeat.isOver();
        }
    }

    private final Calls calls;
    private final TemplateCatalogs catalogs;
    private final Supplier<List<BrokerAgents>> agents;
    private final Supplier<List<OtherBroker>> others;
    private final Map<CatalogKey, Attempt> attempts = new HashMap<>();

    public CatalogKeeper(
            Calls calls,
            TemplateCatalogs catalogs,
            Supplier<List<BrokerAgents>> agents,
            Supplier<List<OtherBroker>> others) {
        this.calls = calls;
        this.catalogs = catalogs;
        this.agents = agents;
        this.others = others;
    }

    /** Does what is due. Throws {@link ExecutionException} if the site's state cannot be read. */
    public void update() throws ExecutionException, InterruptedException, IOException {
        List<WantedCatalog> all = read(Freshness.STALE, WantedCatalog::all).value();
        attempts.keySet().retainAll(keys(all));
        if (!keys(all).containsAll(catalogs.keys())) {
            forgetUnwanted();
        }
        for (WantedCatalog wanted : all) {
            Attempt last = attempts.get(wanted.key());
            if (last == null || !last.stillHolds(wanted)) {
                attempt(wanted, Optional.ofNullable(last));
            }
        }
    }

    /** A broker that replays its log must not forget the templates that it has yet to come to. */
    private void forgetUnwanted() throws ExecutionException, InterruptedException, IOException {
        Set<CatalogKey> unwanted = new HashSet<>(catalogs.keys());
        unwanted.removeAll(keys(read(Freshness.LINEARIZABLE, WantedCatalog::all).value()));
        for (CatalogKey key : unwanted) {
            catalogs.remove(key);
        }
    }

    private void attempt(WantedCatalog wanted, Optional<Attempt> last)
            throws ExecutionException, InterruptedException, IOException {
        Optional<Attempt> failed = last.filter(earlier -> !earlier.isDone());
        Optional<Host> source = wanted.sources().stream()
                .filter(host -> failed.filter(earlier -> earlier.asked(host)).isEmpty())
                .findFirst()
                .or(() -> wanted.sources().stream().findFirst());
        boolean isDone = false;
        try {
            isDone = source.isPresent() ? learn(wanted, source.get()) : copy(wanted.key());
        } finally {
            Deadline repeat = Deadline.after(isDone ? REFRESH_INTERVAL : RETRY_INTERVAL);
            attempts.put(wanted.key(), new Attempt(source, wanted.commandLines(), isDone, repeat));
        }
    }

    private boolean learn(WantedCatalog wanted, Host clone)
            throws ExecutionException, InterruptedException, IOException {
        CatalogKey key = wanted.key();
        StoredCatalog.Builder catalog = catalogs
                .whole(key.pool(), key.template(), 0)
                .toCompletableFuture()
                .get()
                .orElse(StoredCatalog.getDefaultInstance())
                .toBuilder()
                .setPool(key.pool().value())
                .setTemplate(key.template().value());
        CloneReader reader = new CloneReader(new HostSurvey(agents.get()), clone);
        // A user may be root on a clone, so one that has had users only fills gaps.
        boolean isUnused = clone.use() != MachineUse.USED;
        if ((isUnused || !catalog.hasList()) && !reader.readList(catalog)) {
            return false;
        }
        List<String> programs = wanted.commandLines().stream()
                .flatMap(line -> CommandProgram.of(line).stream())
                .distinct()
                .toList();
        List.copyOf(catalog.getProgramsMap().keySet()).stream()
                .filter(program -> !programs.contains(program))
                .forEach(catalog::removePrograms);
        boolean hasPrograms = reader.readPrograms(
                catalog,
                programs.stream()
                        .filter(program -> isUnused || !catalog.containsPrograms(program))
                        .toList());
        // Icons take long, and the clone may be deleted or get a user meanwhile.
        if (!store(catalog, clone)) {
            return false;
        }
        int icons = catalog.getIconsCount();
        boolean hasIcons = reader.readIcons(catalog);
        return (catalog.getIconsCount() == icons || store(catalog, clone)) && hasPrograms && hasIcons;
    }

    /** Returns false if the clone has got its first user, or the answers may be those of the host's next machine. */
    private boolean store(StoredCatalog.Builder catalog, Host clone)
            throws ExecutionException, InterruptedException, IOException {
        ReadResult<Optional<HostIncarnation>> present = read(
                Freshness.LINEARIZABLE,
                view -> view.host(clone.id())
                        .filter(host -> host.use() == clone.use())
                        .map(Host::incarnation));
        boolean isSame = present.value().equals(Optional.of(clone.incarnation()));
        if (isSame) {
            catalogs.put(catalog.setRevision(present.applied().index()).build());
        }
        return isSame;
    }

    private boolean copy(CatalogKey key) throws ExecutionException, InterruptedException, IOException {
        for (OtherBroker other : others.get()) {
            long known = catalogs.find(key).map(TemplateCatalog::revision).orElse(0L);
            Optional<StoredCatalog> newer = other.catalog(key.pool(), key.template(), known)
                    .toCompletableFuture()
                    .get();
            if (newer.isPresent()) {
                catalogs.put(newer.get());
            }
        }
        return catalogs.find(key).isPresent();
    }

    private <T> ReadResult<T> read(Freshness freshness, Function<BrokerView, T> query)
            throws ExecutionException, InterruptedException {
        return calls.open(READ_TIMEOUT)
                .read(freshness, query)
                .toCompletableFuture()
                .get();
    }

    private static Set<CatalogKey> keys(List<WantedCatalog> wanted) {
        return Set.copyOf(wanted.stream().map(WantedCatalog::key).toList());
    }
}
