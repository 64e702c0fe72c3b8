package io.usher.node.broker;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.api.agent.BrokerAgents;
import io.usher.node.api.application.ApplicationGrpc;
import io.usher.node.api.application.CatalogKeeper;
import io.usher.node.api.application.TemplateCatalogs;
import io.usher.node.api.call.Calls;
import io.usher.node.peer.TemplateCatalogLink;
import io.usher.node.process.DaemonThreads;
import io.usher.node.wire.CallFailures;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the applications of hosts, and keeps those of templates up to date on a thread of its own. */
final class CatalogWiring implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CatalogWiring.class);
    /** Short, since a pool without a stop delay deletes its first trial clone within seconds. */
    private static final Duration TICK = Duration.ofSeconds(1);

    private final BrokerServices.Foundation parts;
    private final TemplateCatalogs catalogs;
    private final ExecutorService thread;
    private final AtomicBoolean isBusy = new AtomicBoolean();

    CatalogWiring(BrokerServices.Foundation parts, BrokerThreads threads) {
        this.parts = parts;
        catalogs = new TemplateCatalogs(parts.config().storage().directory(), threads.disk());
        thread = Executors.newSingleThreadExecutor(
                DaemonThreads.numbered(parts.config().siteId() + "/catalogs"));
    }

    TemplateCatalogs catalogs() {
        return catalogs;
    }

    ApplicationGrpc serve(Calls calls, Supplier<List<BrokerAgents>> agents, BrokerThreads threads) throws IOException {
        catalogs.load();
        CatalogKeeper keeper = new CatalogKeeper(calls, catalogs, agents, this::others);
        threads.repeat(TICK, () -> {
            if (!thread.isShutdown() && isBusy.compareAndSet(false, true)) {
                thread.execute(() -> update(keeper));
            }
        });
        return new ApplicationGrpc(calls, agents, catalogs);
    }

    private List<CatalogKeeper.OtherBroker> others() {
        return parts.replication().members().without(new BrokerId(parts.config().brokerId())).all().stream()
                .<CatalogKeeper.OtherBroker>map(peer -> new TemplateCatalogLink(peer, parts.channels()))
                .toList();
    }

    private void update(CatalogKeeper keeper) {
        try {
            keeper.update();
        } catch (ExecutionException e) {
            // The site has no primary, for example, which is reported elsewhere.
            LOG.debug("the applications of templates were not updated: {}", CallFailures.plainText(e));
        } catch (IOException | RuntimeException e) {
            LOG.warn("could not store the applications of a template; the broker will try again", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            isBusy.set(false);
        }
    }

    /** Waits for the thread, so that nothing is written to a storage directory that the broker has left. */
    @Override
    public void close() {
        thread.shutdownNow();
        thread.close();
    }
}
