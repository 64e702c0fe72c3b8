package io.usher.node.gateway.site;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.usher.client.SiteClient;
import io.usher.core.model.gateway.SectionStatus;
import io.usher.node.process.FailureWords;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.ProbeSteps;
import io.usher.node.wire.ConfigTexts;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.GatewayConfigServiceGrpc;
import io.usher.proto.v1.GatewaySectionStatus;
import io.usher.proto.v1.SyncGatewayConfigRequest;
import io.usher.proto.v1.SyncGatewayConfigResponse;
import io.usher.proto.v1.SyncGatewayConfigResponse.Section;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the site's configuration, and hands each section to the part of the gateway that uses it, on one thread. While
 * no broker answers, everything stays as it is. Parts subscribe before {@link #start}.
 */
public final class SiteFollower implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SiteFollower.class);

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final SiteClient brokers;
    private final String name;
    private final Map<String, Subscriber> subscribers = new LinkedHashMap<>();
    private final List<Runnable> afterRead = new ArrayList<>();
    private final Map<String, Section> applied = new HashMap<>();
    private final Map<String, GatewaySectionStatus> statuses = new ConcurrentSkipListMap<>();
    private final SectionTests tests = new SectionTests();
    private final ScheduledExecutorService timer = new ScheduledThreadPoolExecutor(
            1, new DefaultThreadFactory("site-config", true), new ThreadPoolExecutor.DiscardPolicy());
    private volatile CompletableFuture<Void> firstRead = new CompletableFuture<>();
    private List<Section> sections = List.of();
    private String etag = "";
    private boolean isFailing;

    /** Uses a section. */
    @FunctionalInterface
    public interface Subscriber {
        /** Gets the values after the first read and at each change. A failure is reported, and tried again. */
        void apply(ConfigValues values) throws IOException, GeneralSecurityException;
    }

    /** Prepares to follow as the gateway of this name. */
    public SiteFollower(SiteClient brokers, String name) {
        this.brokers = brokers;
        this.name = name;
    }

    /** Subscribes to a section. Its values are empty if it is not set. */
    public void follow(ConfigSection section, Subscriber subscriber) {
        subscribers.put(section.id(), subscriber);
        report(section.id(), "");
    }

    void follow(ConfigSection section, Subscriber subscriber, SectionTests.Probe probe) {
        follow(section, subscriber);
        tests.add(section, probe);
    }

    /** Reports that the gateway's own configuration sets a section. */
    public void overridden(ConfigSection section) {
        statuses.put(section.id(), status(section.id()).setOverridden(true).build());
    }

    /** Runs a task whenever all subscribers have had their turn, for sections that must change together. */
    void afterRead(Runnable task) {
        afterRead.add(task);
    }

    /** Whether the site sets a section, even if it could not be applied. For subscribers. */
    boolean isSet(ConfigSection section) {
        return sections.stream().anyMatch(set -> set.getId().equals(section.id()));
    }

    /** Completes once the configuration has been applied, or fails with the next attempt to read it. */
    CompletionStage<Void> firstRead() {
        return firstRead;
    }

    /** Returns what to report about each section. */
    public List<GatewaySectionStatus> statuses() {
        return List.copyOf(statuses.values());
    }

    /** Starts polling. */
    public void start() {
        var _ = timer.scheduleWithFixedDelay(this::poll, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void poll() {
        try {
            SyncGatewayConfigResponse response = read();
            if (!response.getEtag().equals(etag)) {
                sections = response.getSectionsList();
                etag = response.getEtag();
            }
            subscribers.forEach(this::apply);
            afterRead.forEach(Runnable::run);
            firstRead.complete(null);
            tests.update(response.getTestsList(), () -> timer.execute(this::poll));
            isFailing = false;
        } catch (RuntimeException e) {
            if (!isFailing && !timer.isShutdown()) {
                LOG.warn("cannot read the site's configuration: {}", Sockets.errorMessage(e));
            }
            isFailing = true;
            if (firstRead.completeExceptionally(e)) {
                firstRead = new CompletableFuture<>();
            }
        }
    }

    private SyncGatewayConfigResponse read() {
        SyncGatewayConfigRequest request = SyncGatewayConfigRequest.newBuilder()
                .setGateway("gateways/" + name)
                .addAllSections(subscribers.keySet())
                .setEtag(etag)
                .addAllOutcomes(tests.outcomes())
                .build();
        return brokers.call(GatewayConfigServiceGrpc.getSyncGatewayConfigMethod(), request);
    }

    private void apply(String id, Subscriber subscriber) {
        Section section = sections.stream()
                .filter(set -> set.getId().equals(id))
                .findFirst()
                .orElse(Section.getDefaultInstance());
        if (section.equals(applied.get(id))) {
            return;
        }
        applied.remove(id);
        try {
            if (section.getError().isEmpty()) {
                subscriber.apply(new ConfigValues(ConfigTexts.fromProto(section.getValuesList())));
                applied.put(id, section);
                if (firstRead.isDone() || section.getValuesCount() > 0) {
                    LOG.info("applied the site's {} settings", id);
                }
            }
            report(id, section.getError());
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            LOG.debug("could not apply {}", id, e);
            report(id, Objects.requireNonNullElse(e.getMessage(), FailureWords.of(e)));
        }
    }

    private void report(String id, String problem) {
        GatewaySectionStatus status = status(id)
                .setProblem(ProbeSteps.oneLine(problem, SectionStatus.MAX_PROBLEM))
                .build();
        if (!status.equals(statuses.put(id, status)) && !problem.isEmpty()) {
            LOG.warn("cannot apply the site's {} settings: {}", id, status.getProblem());
        }
    }

    private static GatewaySectionStatus.Builder status(String id) {
        return GatewaySectionStatus.newBuilder().setSection(id);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        tests.close();
    }
}
