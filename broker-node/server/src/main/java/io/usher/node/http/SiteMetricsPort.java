package io.usher.node.http;

import io.usher.node.api.siteconfig.BrokerSections;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.siteconfig.section.MonitoringSection;
import io.usher.node.web.MonitoringPort;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens, moves and closes the monitoring port as the site's configuration says. Thread-safe. */
public final class SiteMetricsPort implements AutoCloseable {

    public static final Duration TICK = Duration.ofSeconds(1);

    /** Each attempt starts and stops a web server. */
    private static final Duration RETRY = Duration.ofSeconds(10);

    private static final MonitoringSection SECTION = new MonitoringSection();
    private static final Logger LOG = LoggerFactory.getLogger(SiteMetricsPort.class);

    private final ReplicatedBroker broker;
    private final Opener opener;
    private final BrokerSections sections;
    private final Executor blocking;
    private final AtomicBoolean isBusy = new AtomicBoolean();

    private Optional<Long> wanted = Optional.empty();
    private Optional<MonitoringPort> open = Optional.empty();
    private long attemptNanos;
    private boolean isClosed;

    /** Listens on a port. */
    public interface Opener {
        MonitoringPort open(int port) throws IOException;
    }

    /** @param blocking runs the opening and closing */
    public SiteMetricsPort(ReplicatedBroker broker, Opener opener, BrokerSections sections, Executor blocking) {
        this.broker = broker;
        this.opener = opener;
        this.sections = sections;
        this.blocking = blocking;
    }

    /** Compares the port with this broker's state, which needs no primary. */
    public void tick() {
        if (isBusy.compareAndSet(false, true)) {
            broker.read(Freshness.STALE, Deadline.after(RETRY), view -> ConfigStore.withoutSecrets(view, SECTION))
                    .thenApply(found -> found.value().find(MonitoringSection.PORT))
                    .thenCompose(port -> isDue(port)
                            ? CompletableFuture.runAsync(() -> moveTo(port), blocking)
                            : CompletableFuture.<Void>completedFuture(null))
                    .whenComplete((done, failure) -> {
                        isBusy.set(false);
                        if (failure != null) {
                            LOG.debug("could not read monitoring.port; will retry soon", failure);
                        }
                    });
        }
    }

    private synchronized boolean isDue(Optional<Long> port) {
        return !port.equals(wanted)
                || (port.isPresent() && open.isEmpty() && System.nanoTime() - attemptNanos >= RETRY.toNanos());
    }

    private synchronized void moveTo(Optional<Long> port) {
        boolean isRetry = port.equals(wanted);
        wanted = port;
        attemptNanos = System.nanoTime();
        open.ifPresent(MonitoringPort::close);
        open = Optional.empty();
        try {
            if (port.isPresent() && !isClosed) {
                open = Optional.of(opener.open(port.get().intValue()));
            }
            sections.applied(SECTION);
        } catch (IOException | RuntimeException e) {
            String problem = "cannot serve metrics on port " + port.orElseThrow() + ": "
                    + Objects.requireNonNullElse(e.getCause(), e).getMessage()
                    + "; free the port, or run 'usher site config set monitoring.port=PORT'";
            sections.failed(SECTION, problem);
            if (!isRetry) {
                LOG.warn("{}", problem);
            }
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        moveTo(Optional.empty());
    }
}
