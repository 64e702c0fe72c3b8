package io.usher.node.broker;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.broker.SiteId;
import io.usher.core.state.BrokerView;
import io.usher.node.api.NotificationMessages;
import io.usher.node.api.call.FloorGuard;
import io.usher.node.api.siteconfig.BrokerSections;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ListedCondition;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.notice.ConditionAlerts;
import io.usher.node.notice.DeliveryHealth;
import io.usher.node.notice.ExternalReceivers;
import io.usher.node.notice.NoPrimaryAlert;
import io.usher.node.notice.NotificationSender;
import io.usher.node.notice.Receiver;
import io.usher.node.notice.Script;
import io.usher.node.notice.SignInServerAlert;
import io.usher.node.notice.SiteTarget;
import io.usher.node.notice.Webhook;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.raft.Replication;
import io.usher.node.siteconfig.section.MailSection;
import java.net.ProxySelector;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the replicated notifications and the site's conditions with the targets that receive them. */
final class NotificationWiring {
    private static final Duration TICK = Duration.ofMillis(500);
    /** Rare, because a wrong password counts toward a lockout each time. */
    private static final Duration MAIL_CHECK = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(NotificationWiring.class);

    private final ServerConfig config;
    private final Replication replication;
    private final BrokerThreads threads;
    private final NotificationMessages messages;
    private final ConfigStore store;
    private final List<SiteTarget> targets;
    private final Optional<Receiver> own;
    private final DeliveryHealth health = new DeliveryHealth(InstantSource.system());
    private final Receiver receiver;
    private final ConditionAlerts alerts;
    private final SignInServerAlert signInServers;
    private volatile List<ConfigEntry> lastTargets = List.of();

    NotificationWiring(BrokerServices.Foundation parts, BrokerThreads threads) {
        this.config = parts.config();
        this.replication = parts.replication();
        this.threads = threads;
        this.messages = new NotificationMessages(new SiteId(config.siteId()), new BrokerId(config.brokerId()));
        this.store = SiteConfigWiring.store(config, replication, parts.channels(), threads);
        ProxySelector proxy = SiteConfigWiring.proxy(replication);
        this.targets = SiteTarget.all(store::read, proxy);
        this.own = receiver(config.notifications(), proxy);
        this.receiver = health.recording(own.orElseGet(() -> SiteTarget.toEach(targets)));
        this.alerts = new ConditionAlerts(messages, receiver);
        this.signInServers = new SignInServerAlert(messages, receiver);
    }

    /** Returns the problems of the targets. */
    List<Condition> conditions() {
        return health.conditions();
    }

    void begin(BrokerSections sections) {
        own.ifPresent(script -> alertOfNoPrimary(script, () -> true));
        for (SiteTarget target : targets) {
            sections.addTest(target.section(), values -> target.send(values, messages.ofTest(Instant.now())));
            if (own.isPresent()) {
                String option = config.notifications().webhook().isPresent() ? "webhook" : "script";
                sections.overridden(target.section(), "its configuration sets notifications." + option);
            } else {
                // One alert each, so that a target that fails does not keep the resolution from the other.
                alertOfNoPrimary(target, target::isSet);
            }
        }
        ExternalReceivers outside = new ExternalReceivers(receiver, threads.notices());
        NotificationSender sender = new NotificationSender(
                new FloorGuard(replication, replication.control().self()),
                () -> replication.leading() && !replication.isBelowFloor(),
                messages,
                outside,
                System::nanoTime);
        threads.repeat(TICK, sender::tick);
        if (own.isEmpty()) {
            threads.repeat(MAIL_CHECK, this::checkMailServer);
        }
    }

    private void alertOfNoPrimary(Receiver target, BooleanSupplier isSet) {
        NoPrimaryAlert alert = new NoPrimaryAlert(
                () -> replication.primary().isPresent() || replication.waits() || !isSet.getAsBoolean(),
                messages,
                new ExternalReceivers(target, threads.notices()),
                Clock.systemUTC(),
                System::nanoTime);
        threads.repeat(TICK, alert::tick);
    }

    private void checkMailServer() {
        if (replication.leading()) {
            store.read(new MailSection())
                    .thenAcceptAsync(health::checkMailServer, threads.notices())
                    .whenComplete((done, failure) -> log("check the mail server", failure));
        }
    }

    /** Sends the conditions that last, if the site wants that, and changes of the sign-in servers. */
    void alertOf(Supplier<List<ListedCondition>> conditions) {
        AtomicBoolean isBusy = new AtomicBoolean();
        threads.repeat(ConditionMonitor.TICK.dividedBy(2), () -> {
            if (isBusy.compareAndSet(false, true)) {
                replication
                        .read(Freshness.STALE, Deadline.after(TICK), this::settings)
                        .thenAcceptAsync(found -> alert(found.value(), conditions.get()), threads.notices())
                        .whenComplete((done, failure) -> {
                            isBusy.set(false);
                            log("send the site's conditions", failure);
                        });
            }
        });
    }

    private void alert(Settings settings, List<ListedCondition> conditions) {
        if (!settings.targets().equals(lastTargets)) {
            lastTargets = settings.targets();
            health.reset();
        }
        alerts.update(conditions, settings.hasTarget() && replication.leading(), Instant.now());
        signInServers.update(settings.signInChanges(), settings.hasTarget(), replication.leading(), Instant.now());
    }

    private record Settings(List<ConfigEntry> targets, boolean hasTarget, SignInServerAlert.Changes signInChanges) {}

    private Settings settings(BrokerView view) {
        List<ConfigEntry> entries = targets.stream()
                .flatMap(target -> target.section().keys().stream())
                .flatMap(key -> view.config().find(key.name()).stream())
                .toList();
        boolean hasTarget = own.isPresent() || !entries.isEmpty();
        return new Settings(entries, hasTarget, signInServers.changes(view));
    }

    private static void log(String task, @Nullable Throwable failure) {
        if (failure != null) {
            LOG.warn("could not {}: {}", task, failure.getMessage());
        }
    }

    private static Optional<Receiver> receiver(ServerConfig.Notifications notifications, ProxySelector proxy) {
        return notifications
                .webhook()
                .<Receiver>map(file -> new Webhook(file, proxy))
                .or(() -> notifications.script().map(Script::new));
    }
}
