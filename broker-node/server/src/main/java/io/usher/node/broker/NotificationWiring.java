package io.usher.node.broker;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.node.api.NotificationMessages;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.notice.ExternalReceivers;
import io.usher.node.notice.NoPrimaryAlert;
import io.usher.node.notice.NotificationSender;
import io.usher.node.notice.Receiver;
import io.usher.node.notice.Script;
import io.usher.node.notice.Webhook;
import io.usher.node.replication.raft.Replication;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** Connects the replicated notifications with the sender that delivers them. */
final class NotificationWiring {

    private static final Duration TICK = Duration.ofMillis(500);

    private NotificationWiring() {}

    static void begin(ServerConfig config, Replication replication, BrokerThreads threads) {
        BrokerId self = new BrokerId(config.brokerId());
        NotificationMessages messages = new NotificationMessages(new SiteId(config.siteId()), self);
        Optional<Receiver> receiver = receiver(config.notifications());
        // A notification that this broker cannot deliver stays in the list as undelivered until a broker that can
        // deliver it leads.
        ExternalReceivers outside = new ExternalReceivers(
                receiver.orElse(message -> Optional.of("broker " + self + " has no notifications.webhook or script")),
                threads.notices());
        NotificationSender courier =
                new NotificationSender(replication, replication::leading, messages, outside, System::nanoTime);
        threads.repeat(TICK, courier::tick);
        if (receiver.isPresent()) {
            NoPrimaryAlert loneliness = new NoPrimaryAlert(
                    () -> replication.primary().isPresent() || replication.waits(),
                    messages,
                    outside,
                    Clock.systemUTC(),
                    System::nanoTime);
            threads.repeat(TICK, loneliness::tick);
        }
    }

    private static Optional<Receiver> receiver(ServerConfig.Notifications notifications) {
        return notifications
                .webhook()
                .<Receiver>map(Webhook::new)
                .or(() -> notifications.script().map(Script::new));
    }
}
