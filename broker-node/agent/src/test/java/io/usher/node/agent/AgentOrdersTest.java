package io.usher.node.agent;

import static io.usher.node.agent.AgentFixture.ticket;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.usher.core.model.security.UserName;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.MessageCase;
import io.usher.proto.v1.ConnectResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How an agent carries out what the brokers want done to sessions. */
@Timeout(30)
class AgentOrdersTest {
    private final AgentFixture fixture = new AgentFixture();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void carriesOutOrdersAndSaysSo() {
        fixture.order(ConnectResponse.Order.Kind.KIND_LOG_OFF, fixture.sessions.arrive(new UserName("alice")));

        await().untilAsserted(() ->
                assertThat(fixture.current().lastInventory().getEntriesList()).isEmpty());
        await().untilAsserted(() ->
                assertThat(fixture.current().lastInventory().getOrdersDone()).startsWith("77-"));
        assertThat(fixture.sessions.observe()).isEmpty();
        assertThat(fixture.admit(ticket(55)))
                .as("a session that was ended")
                .isEqualTo(new Entry.Denied("session_ending"));
    }

    @Test
    void takesAClientAwayWhenToldAndKeepsTheSession() {
        fixture.order(ConnectResponse.Order.Kind.KIND_DISCONNECT, fixture.sessions.arrive(new UserName("alice")));

        await().untilAsserted(() -> assertThat(fixture.current().lastInventory().getEntriesList())
                .extracting(ConnectRequest.InventoryEntry::getState)
                .containsExactly(ConnectRequest.InventoryEntry.State.STATE_DISCONNECTED));
    }

    @Test
    void showsAMessageOnceHoweverOftenItIsTold() {
        fixture.order(ConnectResponse.Order.Kind.KIND_MESSAGE, fixture.sessions.arrive(new UserName("alice")));

        int before = fixture.current().heard(MessageCase.INVENTORY).size();
        await().untilAsserted(() -> assertThat(
                        fixture.current().heard(MessageCase.INVENTORY).size())
                .isGreaterThan(before + 2));
        assertThat(fixture.sessions.messages()).hasSize(1);
        assertThat(fixture.current().lastInventory().getReportsList())
                .extracting(ConnectRequest.ActionReport::getOrderId, ConnectRequest.ActionReport::getFailure)
                .containsExactly(tuple("60-0", ""));
    }

    @Test
    void saysWhyAnOrderCouldNotBeCarriedOut() {
        fixture.order(ConnectResponse.Order.Kind.KIND_MESSAGE, "nobody");

        await().untilAsserted(() -> assertThat(fixture.current().lastInventory().getReportsList())
                .extracting(ConnectRequest.ActionReport::getFailure)
                .containsExactly("nobody is connected"));
    }

    @Test
    void doesNotSayThatItCarriedOutWhatFailedAndDoesNotHurryToTryAgain() {
        fixture.endsFail.set(true);
        fixture.order(ConnectResponse.Order.Kind.KIND_LOG_OFF, fixture.sessions.arrive(new UserName("alice")));
        int before = fixture.current().heard(MessageCase.INVENTORY).size();

        await().untilAsserted(() -> assertThat(
                        fixture.current().heard(MessageCase.INVENTORY).size())
                .isBetween(before + 2, before + 3));
        String done = fixture.current()
                .heard(MessageCase.INVENTORY)
                .get(before)
                .getInventory()
                .getOrdersDone();
        assertThat(fixture.current().lastInventory().getOrdersDone()).isEqualTo(done);

        fixture.endsFail.set(false);
        await().untilAsserted(() ->
                assertThat(fixture.current().lastInventory().getOrdersDone()).isNotEqualTo(done));
    }

    @Test
    void asksLessAndLessOftenWhetherOrdersStandThatTakeTheirTime() {
        String desktop = fixture.sessions.arrive(new UserName("alice"));
        fixture.awaitLease();
        fixture.stopClock();
        fixture.order(ConnectResponse.Order.Kind.KIND_DISCONNECT, desktop);
        int before = fixture.current().heard(MessageCase.INVENTORY).size();

        fixture.passTo(Duration.ofSeconds(12));

        // One each half second would be 24.
        assertThat(fixture.current().heard(MessageCase.INVENTORY)).hasSizeBetween(before + 3, before + 10);
    }

    @Test
    void letsAUserBackIntoASessionThatCouldNotBeEnded() {
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        fixture.endsFail.set(true);
        fixture.order(ConnectResponse.Order.Kind.KIND_LOG_OFF, fixture.sessions.arrive(new UserName("alice")));
        await().untilAsserted(() -> assertThat(fixture.current().lastInventory().getReportsList())
                .extracting(ConnectRequest.ActionReport::getFailure)
                .containsExactly("planned"));

        fixture.bothBrokers(each -> each.orders = List.of());

        AtomicLong fence = new AtomicLong(100);
        await().untilAsserted(() ->
                assertThat(fixture.admit(ticket(fence.incrementAndGet()))).isInstanceOf(Entry.Granted.class));
    }

    /** As when they were restored from a backup, which begins without orders. */
    @Test
    void letsAUserInWithATicketFromAfterAnOrderThatTheBrokersWithdrewUntold() {
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        fixture.order(ConnectResponse.Order.Kind.KIND_LOG_OFF, fixture.sessions.arrive(new UserName("alice")));
        await().until(() -> fixture.sessions.observe().isEmpty());
        assertThat(fixture.admit(ticket(59))).isEqualTo(new Entry.Denied("session_ending"));

        assertThat(fixture.admit(ticket(61))).isInstanceOf(Entry.Granted.class);
    }

    @Test
    void triesAnOrderOnceWhileTheHostHangsHoweverOftenItIsTold() {
        fixture.endsFail.set(true);
        fixture.endsHang = new CountDownLatch(1);
        fixture.order(ConnectResponse.Order.Kind.KIND_LOG_OFF, fixture.sessions.arrive(new UserName("alice")));
        for (int i = 0; i < 4; i++) {
            long latest = fixture.current().lastInventory().getEpoch();
            fixture.askForInventory();
            awaitInventoryAfter(latest);
        }

        fixture.bothBrokers(each -> each.orders = List.of());
        fixture.endsHang.countDown();

        awaitFailureReported();
        assertThat(fixture.failedEnds).hasValue(1);
    }

    @Test
    void doesNotTryAgainWhatIsOrderedByABrokerThatHasNotHeardOfTheFailure() {
        fixture.awaitLease();
        fixture.endsFail.set(true);
        fixture.endsHang = new CountDownLatch(1);
        fixture.bothBrokers(each -> each.answersInventories = false);
        String key = fixture.sessions.arrive(new UserName("alice"));
        // An earlier order could cause an inventory without the session, which would stay unanswered.
        await().until(() -> fixture.current().lastInventory().getEntriesCount() == 1);
        fixture.order(ConnectResponse.Order.Kind.KIND_LOG_OFF, key);
        ConnectRequest.Inventory first = fixture.current().lastInventory();
        fixture.current().answer(first);
        fixture.askForInventory();
        awaitInventoryAfter(first.getEpoch());

        fixture.endsHang.countDown();
        await().until(() -> fixture.failedEnds.get() == 1);
        int looks = fixture.looks.get();
        await().until(() -> fixture.looks.get() > looks + 1);
        fixture.current().answer(fixture.current().lastInventory());
        fixture.bothBrokers(each -> {
            each.orders = List.of();
            each.answersInventories = true;
        });

        awaitFailureReported();
        assertThat(fixture.failedEnds).hasValue(1);
    }

    /** The brokers may have heard of the arrival in an inventory, or not yet. */
    @ParameterizedTest
    @ValueSource(strings = {"", "arriving-s-50-0"})
    void endsTheSessionOfAUserWhoIsStillArrivingWhenTheDesktopIsUp(String key) {
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        assertThat(fixture.admit(ticket(100))).isInstanceOf(Entry.Granted.class);
        fixture.order(ConnectResponse.Order.Kind.KIND_LOG_OFF, key);
        int before = fixture.current().heard(MessageCase.INVENTORY).size();

        await().untilAsserted(() ->
                assertThat(fixture.current().heard(MessageCase.INVENTORY)).hasSizeGreaterThan(before + 1));
        assertThat(fixture.current().lastInventory().getEntriesList())
                .extracting(ConnectRequest.InventoryEntry::getSession)
                .containsExactly("sessions/s-50-0");
        assertThat(fixture.current().lastInventory().getReportsList()).isEmpty();

        String desktop = fixture.sessions.arrive(new UserName("alice"));
        await().untilAsserted(() -> assertThat(fixture.current().lastInventory().getEntriesList())
                .extracting(ConnectRequest.InventoryEntry::getKey, ConnectRequest.InventoryEntry::getSession)
                .containsExactly(tuple(desktop, "sessions/s-50-0")));
        fixture.order(ConnectResponse.Order.Kind.KIND_LOG_OFF, desktop);
        await().untilAsserted(() -> assertThat(fixture.sessions.observe()).isEmpty());
    }

    @Test
    void closesTheClientOfAUserWhoIsOnTheWayBackToADesktopThatHasToEnd() {
        String desktop = fixture.sessions.arrive(new UserName("alice"));
        CompletableFuture<Void> closed = startLogonTo(desktop);

        fixture.order(ConnectResponse.Order.Kind.KIND_LOG_OFF, desktop);

        await().untilAsserted(() ->
                assertThat(fixture.current().lastInventory().getEntriesList()).isEmpty());
        assertThat(closed).isCompleted();
    }

    @Test
    void disconnectsAClientThatHasNotReachedItsDesktopYet() {
        String desktop = fixture.sessions.arrive(new UserName("alice"));
        CompletableFuture<Void> closed = startLogonTo(desktop);

        fixture.order(ConnectResponse.Order.Kind.KIND_DISCONNECT, desktop);

        await().untilAsserted(() -> assertThat(fixture.current().lastInventory().getEntriesList())
                .extracting(ConnectRequest.InventoryEntry::getState)
                .containsExactly(ConnectRequest.InventoryEntry.State.STATE_DISCONNECTED));
        assertThat(closed).isCompleted();
    }

    /** Returns a future that completes when the agent closes the client. */
    private CompletableFuture<Void> startLogonTo(String desktop) {
        fixture.sessions.disconnect(desktop);
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        Entry.Granted entry = (Entry.Granted) fixture.admit(ticket(100));
        var closed = fixture.connect(entry.session()).toCompletableFuture();
        await().untilAsserted(() -> assertThat(fixture.current().lastInventory().getEntriesList())
                .extracting(ConnectRequest.InventoryEntry::getKey, ConnectRequest.InventoryEntry::getState)
                .containsExactly(tuple(desktop, ConnectRequest.InventoryEntry.State.STATE_ARRIVING)));
        assertThat(closed).isNotDone();
        return closed;
    }

    private void awaitInventoryAfter(long epoch) {
        await().until(() -> fixture.current().lastInventory().getEpoch() > epoch);
    }

    private void awaitFailureReported() {
        await().untilAsserted(() -> assertThat(fixture.current().heard(MessageCase.INVENTORY))
                .flatExtracting(message -> message.getInventory().getReportsList())
                .extracting(ConnectRequest.ActionReport::getFailure)
                .contains("planned"));
    }
}
