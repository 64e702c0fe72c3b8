package io.usher.node.notice;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.CreatePool;
import io.usher.core.command.FoundSite;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.RegisterGateway;
import io.usher.core.command.RegisterHost;
import io.usher.core.command.ReviewNotificationRule;
import io.usher.core.command.SetNotificationRule;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.gateway.GatewayProfile;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.notification.DeliveryState;
import io.usher.core.model.notification.Notification;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.model.notification.NotificationRuleId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.state.BrokerView;
import io.usher.node.api.NotificationMessages;
import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.api.siteconfig.BrokerSections.Step;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.MailSection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Notifications go out each until it is taken or no news any more, none waits for another, and only from the primary.
 */
class NotificationSenderTest {

    private static final NotificationRuleId LOST = new NotificationRuleId("lost");
    private static final NotificationRuleId ALSO = new NotificationRuleId("also");

    private final LocalReplicatedBroker broker =
            new LocalReplicatedBroker(new EventFeed(FeedLimits.DEFAULTS, Runnable::run));
    private final List<Message> delivered = new ArrayList<>();
    private Function<Message, Optional<String>> answer = message -> Optional.empty();
    private boolean leads = true;
    private long nanos;

    NotificationSenderTest() {
        broker.apply(new FoundSite(new SiteId("test"), "", SiteSettings.DEFAULTS, FeatureLevel.highest()));
        broker.apply(new CreatePool(new PoolId("office"), "", PoolSettings.DEFAULTS));
        broker.apply(new SetNotificationRule(
                LOST, new NotificationCondition(NotificationMeasure.LOST_HOSTS, Optional.empty(), 0, Duration.ZERO)));
    }

    @Test
    void tellsEachOnceAndInOrder() {
        NotificationSender sender = sender();
        sender.tick();
        assertThat(delivered).isEmpty();

        lose(1);
        run(sender, Duration.ofMinutes(1));
        findAgain(1);
        run(sender, Duration.ofMinutes(1));

        assertThat(texts())
                .containsExactly("lost: 1 host of site test is lost (h01)", "Resolved: no hosts of site test are lost");
        assertThat(delivered).extracting(Message::id).doesNotHaveDuplicates();
        assertThat(notifications())
                .extracting(notification -> notification.delivery().state())
                .containsOnly(DeliveryState.DELIVERED);
    }

    @Test
    void tellsTheNumberAndTheNamesOfTheMomentWhenItIsSent() {
        NotificationSender sender = sender();
        lose(2);
        sender.tick();
        lose(6);
        run(sender, NotificationSender.SETTLING);

        assertThat(notifications().get(0).found()).isEqualTo(2);
        assertThat(texts()).containsExactly("lost: 6 hosts of site test are lost (h01, h02, h03, h04, h05, h06)");
        assertThat(delivered.get(0).json()).contains("\"found\": 6").contains("\"hosts/h06\"");
    }

    @Test
    void namesTheGatewaysThatAreDown() {
        GatewayProfile profile = new GatewayProfile("1", "", List.of(), List.of());
        broker.apply(new RegisterGateway(new GatewayId("gw1"), profile, false));
        broker.apply(new RegisterGateway(new GatewayId("gw2"), profile, true));
        broker.apply(new SetNotificationRule(
                ALSO,
                new NotificationCondition(NotificationMeasure.DOWN_GATEWAYS, Optional.empty(), 0, Duration.ZERO)));
        broker.apply(new ReviewNotificationRule(ALSO));

        run(sender(), NotificationSender.SETTLING);

        assertThat(texts()).containsExactly("also: 1 gateway of site test is down (gw2)");
        assertThat(delivered.get(0).json()).contains("\"gateways/gw2\"");
    }

    @Test
    void namesNoMoreHostsThanPeopleRead() {
        lose(25);
        run(sender(), NotificationSender.SETTLING);

        assertThat(texts())
                .singleElement()
                .asString()
                .contains("25 hosts of site test are lost (h01, ")
                .endsWith(", h20 and 5 more)");
        assertThat(delivered.get(0).json()).contains("\"hosts/h20\"").doesNotContain("\"hosts/h21\"");
    }

    @Test
    void saysSoWhenItHasTurnedSince() {
        lose(2);
        findAgain(2);
        run(sender(), NotificationSender.SETTLING);

        assertThat(texts())
                .singleElement()
                .asString()
                .startsWith("lost: no hosts of site test are lost; it was 2 at ")
                .endsWith("Z");
    }

    @Test
    void oneThatIsRejectedDoesNotHoldUpTheOthers() {
        broker.apply(new SetNotificationRule(
                ALSO, new NotificationCondition(NotificationMeasure.LOST_HOSTS, Optional.empty(), 0, Duration.ZERO)));
        answer = message ->
                message.json().contains("notificationRules/also\"") ? Optional.empty() : Optional.of("status 400");
        NotificationSender sender = sender();
        lose(1);
        broker.apply(new ReviewNotificationRule(ALSO));
        run(sender, NotificationSender.SETTLING.plusSeconds(2));
        assertThat(delivered()).as("raised").containsExactly(ALSO);

        findAgain(1);
        broker.apply(new ReviewNotificationRule(ALSO));
        elapse(Duration.ofMinutes(1));
        broker.apply(new ReviewNotificationRule(ALSO));
        broker.apply(new ReviewNotificationRule(LOST));
        run(sender, Duration.ofSeconds(2));

        assertThat(delivered()).as("raised, and over").containsExactly(ALSO, ALSO);
        assertThat(delivered)
                .as("an undelivered problem is not reported as resolved")
                .noneMatch(message -> message.json().contains("CHANGE_RESOLVED")
                        && message.json().contains("notificationRules/lost\""));
    }

    @Test
    void aTargetThatFailsDoesNotKeepTheResolutionFromTheOther() {
        List<Message> mailed = new ArrayList<>();
        answer = message -> Optional.of("status 503");
        NotificationSender sender = sender(SiteTarget.toEach(List.of(target(this::receive), target(message -> {
            mailed.add(message);
            return Optional.empty();
        }))));
        lose(1);
        run(sender, Duration.ofMinutes(5));
        findAgain(1);
        run(sender, Duration.ofMinutes(2));

        assertThat(mailed).hasSize(2);
        assertThat(mailed.get(1).text()).startsWith("Resolved");
        assertThat(texts()).noneMatch(text -> text.startsWith("Resolved"));

        delivered.clear();
        answer = message -> Optional.empty();
        run(sender, Duration.ofMinutes(3));

        assertThat(delivered.stream().map(Message::id))
                .containsExactlyElementsOf(mailed.stream().map(Message::id).toList());
    }

    @Test
    void triesAgainEverMoreRarelyAndThenGivesUp() {
        NotificationSender sender = sender();
        lose(1);
        answer = message -> Optional.of("status 503");
        run(sender, NotificationSender.SETTLING);
        sender.tick();
        assertThat(delivered).as("before the pause is over").hasSize(1);

        run(sender, Duration.ofMinutes(33));

        assertThat(delivered.size()).isBetween(15, 40);
        Notification given = notifications().get(0);
        assertThat(given.delivery().state()).isEqualTo(DeliveryState.GIVEN_UP);
        assertThat(given.delivery().problem()).isEqualTo("status 503");
    }

    /** The next primary does not know that it was taken. */
    @Test
    void tellsAgainUnderTheSameIdWhatWasTakenAndNotNoted() {
        lose(1);
        NotificationSender dying = new NotificationSender(
                broker,
                () -> true,
                new NotificationMessages(new SiteId("test"), new BrokerId("b1")),
                new ExternalReceivers(
                        message -> {
                            delivered.add(message);
                            throw new IllegalStateException("the process ends here");
                        },
                        Runnable::run),
                () -> nanos);
        run(dying, NotificationSender.SETTLING);

        run(sender(), NotificationSender.SETTLING);

        assertThat(delivered).hasSize(2);
        assertThat(delivered.get(1).id()).isEqualTo(delivered.get(0).id());
    }

    @Test
    void leavesItToThePrimary() {
        lose(1);
        leads = false;

        run(sender(), NotificationSender.SETTLING);

        assertThat(delivered).isEmpty();
    }

    private static SiteTarget target(Receiver receiver) {
        ConfigValues set = ConfigValues.NONE.with(MailSection.FROM, "usher@example.org");
        return new SiteTarget(
                new MailSection(),
                section -> CompletableFuture.completedFuture(set),
                (values, message) -> List.of(new Step("Send", receiver.tell(message), "")));
    }

    private Optional<String> receive(Message message) {
        delivered.add(message);
        return answer.apply(message);
    }

    private NotificationSender sender() {
        return sender(this::receive);
    }

    private NotificationSender sender(Receiver receiver) {
        return new NotificationSender(
                broker,
                () -> leads,
                new NotificationMessages(new SiteId("test"), new BrokerId("b2")),
                new ExternalReceivers(receiver, Runnable::run),
                () -> nanos);
    }

    /** Has the courier look each second. */
    private void run(NotificationSender sender, Duration time) {
        sender.tick();
        for (long second = 0; second < time.toSeconds(); second++) {
            elapse(Duration.ofSeconds(1));
            sender.tick();
        }
    }

    /** Loses the first hosts, as far as they are not lost yet. */
    private void lose(int hosts) {
        for (int n = 1; n <= hosts; n++) {
            if (incarnation(host(n)).isEmpty()) {
                broker.apply(registration(host(n)));
            }
            broker.apply(new MarkHostLost(host(n), incarnation(host(n)).orElseThrow(), Duration.ofMinutes(1)));
        }
        broker.apply(new ReviewNotificationRule(LOST));
    }

    private void findAgain(int hosts) {
        for (int n = 1; n <= hosts; n++) {
            broker.apply(registration(host(n)));
        }
        broker.apply(new ReviewNotificationRule(LOST));
        elapse(Duration.ofMinutes(1));
        broker.apply(new ReviewNotificationRule(LOST));
    }

    private static HostId host(int number) {
        return new HostId(String.format(Locale.ROOT, "h%02d", number));
    }

    private static RegisterHost registration(HostId host) {
        return new RegisterHost(host, new PoolId("office"), "agent", "h1:3389", HostSettings.DEFAULTS);
    }

    private Optional<HostIncarnation> incarnation(HostId host) {
        return read(view -> view.host(host).map(Host::incarnation));
    }

    private List<String> texts() {
        return delivered.stream().map(Message::text).toList();
    }

    private List<NotificationRuleId> delivered() {
        return notifications().stream()
                .filter(notification -> notification.delivery().state() == DeliveryState.DELIVERED)
                .map(Notification::rule)
                .toList();
    }

    private void elapse(Duration time) {
        nanos += time.toNanos();
        broker.elapse(time);
    }

    private List<Notification> notifications() {
        return read(view -> List.copyOf(view.notifications().latest()));
    }

    private <T> T read(Function<BrokerView, T> question) {
        return broker.read(Freshness.STALE, Deadline.after(Duration.ofSeconds(5)), question)
                .toCompletableFuture()
                .join()
                .value();
    }
}
