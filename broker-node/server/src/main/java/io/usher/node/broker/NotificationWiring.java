package io.usher.node.broker;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.api.NotificationMessages;
import io.usher.node.api.siteconfig.BrokerSections;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.configstore.ConfigStore;
import io.usher.node.notice.ExternalReceivers;
import io.usher.node.notice.NoPrimaryAlert;
import io.usher.node.notice.NotificationSender;
import io.usher.node.notice.Receiver;
import io.usher.node.notice.Script;
import io.usher.node.notice.SiteTarget;
import io.usher.node.notice.Webhook;
import io.usher.node.replication.raft.Replication;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Connects the replicated notifications with the sender that delivers them. */
final class NotificationWiring {

    private static final Duration TICK = Duration.ofMillis(500);

    private NotificationWiring() {}

    static void begin(BrokerServices.Foundation parts, BrokerThreads threads, BrokerSections sections) {
        ServerConfig config = parts.config();
        Replication replication = parts.replication();
        NotificationMessages messages =
                new NotificationMessages(new SiteId(config.siteId()), new BrokerId(config.brokerId()));
        ConfigStore store = SiteConfigWiring.store(config, replication, parts.channels(), threads);
        List<SiteTarget> targets = SiteTarget.all(store::read);
        Optional<Receiver> own = receiver(config.notifications());
        BiConsumer<Receiver, BooleanSupplier> alertTo = (receiver, isSet) -> {
            NoPrimaryAlert alert = new NoPrimaryAlert(
                    () -> replication.primary().isPresent() || replication.waits() || !isSet.getAsBoolean(),
                    messages,
                    new ExternalReceivers(receiver, threads.notices()),
                    Clock.systemUTC(),
                    System::nanoTime);
            threads.repeat(TICK, alert::tick);
        };
        own.ifPresent(receiver -> alertTo.accept(receiver, () -> true));
        for (SiteTarget target : targets) {
            sections.addTest(target.section(), values -> target.send(values, messages.ofTest(Instant.now())));
            if (own.isPresent()) {
                String option = config.notifications().webhook().isPresent() ? "webhook" : "script";
                sections.overridden(target.section(), "its configuration sets notifications." + option);
            } else {
                // One alert each, so that a target that fails does not keep the resolution from the other.
                alertTo.accept(target, target::isSet);
            }
        }
        ExternalReceivers outside =
                new ExternalReceivers(own.orElseGet(() -> SiteTarget.toEach(targets)), threads.notices());
        NotificationSender sender =
                new NotificationSender(replication, replication::leading, messages, outside, System::nanoTime);
        threads.repeat(TICK, sender::tick);
    }

    private static Optional<Receiver> receiver(ServerConfig.Notifications notifications) {
        return notifications
                .webhook()
                .<Receiver>map(Webhook::new)
                .or(() -> notifications.script().map(Script::new));
    }
}
