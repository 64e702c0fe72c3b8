package io.usher.node.agent;

import static io.usher.node.agent.AgentFixture.ticket;
import static io.usher.node.agent.AgentFixture.ticketBy;
import static io.usher.node.agent.AgentFixture.ticketFor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.usher.core.model.LogPosition;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import io.usher.node.ticket.BrokerKey;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.MessageCase;
import io.usher.proto.v1.ConnectResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How an agent decides about users at the door. */
@Timeout(30)
class AgentAdmissionTest {
    /** Within it a busy machine comes to put the host to sleep. */
    private static final Duration LONG_WAIT = Duration.ofSeconds(2);

    private final AgentFixture fixture = new AgentFixture();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void letsAUserInOnTheWordOfABrokerAndReportsTheArrivalUntilTheSessionIsSeen() {
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));

        assertThat(fixture.admit(ticket(100)))
                .isEqualTo(new Entry.Granted(
                        new SessionId(new LogPosition(50, 0)),
                        Optional.of("alice"),
                        new Fence(new LogPosition(100, 0))));
        await().untilAsserted(() -> assertThat(fixture.current().lastInventory().getEntriesList())
                .containsExactly(ConnectRequest.InventoryEntry.newBuilder()
                        .setKey("arriving-s-50-0")
                        .setSession("sessions/s-50-0")
                        .setUser("alice")
                        .setState(ConnectRequest.InventoryEntry.State.STATE_ARRIVING)
                        .build()));

        String key = fixture.sessions.arrive(new UserName("alice"));
        await().untilAsserted(() -> assertThat(fixture.current().lastInventory().getEntriesList())
                .containsExactly(ConnectRequest.InventoryEntry.newBuilder()
                        .setKey(key)
                        .setSession("sessions/s-50-0")
                        .setUser("alice")
                        .setState(ConnectRequest.InventoryEntry.State.STATE_ACTIVE)
                        .build()));
    }

    @Test
    void letsAUserInWithATicketThatWasSealedForItsRegistration() {
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));

        assertThat(fixture.admit(fixture.sealedTicket(100))).isInstanceOf(Entry.Granted.class);
    }

    @Test
    void reportsTheArrivalOfAConnectedUserHoweverLongItTakes() {
        SessionId session = new SessionId(new LogPosition(50, 0));
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        Entry.Granted entry = (Entry.Granted) fixture.admit(ticket(100));
        fixture.connect(session);
        // The status is of the same loop, so the agent has taken note before time passes.
        assertThat(fixture.status().sessions()).isEqualTo(1);

        fixture.sleep(Duration.ofMinutes(5));
        int looks = fixture.looks.get();
        await().until(() -> fixture.looks.get() > looks + 2);
        assertThat(fixture.status().sessions()).isEqualTo(1);

        fixture.leave(entry, true);
        assertThat(fixture.status().sessions()).isEqualTo(1);
        fixture.sleep(Duration.ofMinutes(10));
        await().until(() -> fixture.status().sessions() == 0);
    }

    @Test
    void tellsAtOnceForWhomNobodyAnsweredAtTheSessionHost() {
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        Entry.Granted first = (Entry.Granted) fixture.admit(ticket(100));
        await().until(() -> fixture.status().sessions() == 1);

        fixture.findNobody(first);

        await().until(() -> hasReportedThatNobodyAnswered("100-0"));
        String next = ticket(101);
        fixture.turnAway(next);
        await().until(() -> hasReportedThatNobodyAnswered("101-0"));
        assertThat(fixture.admit(next)).isInstanceOf(Entry.Denied.class);
    }

    @Test
    void forgetsAUserWhoLeftBeforeTheSessionHostSaidAnything() {
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        Entry.Granted entry = (Entry.Granted) fixture.admit(ticket(100));
        fixture.connect(entry.session());
        assertThat(fixture.status().sessions()).isEqualTo(1);

        fixture.leave(entry, false);

        assertThat(fixture.status().sessions()).isZero();
    }

    private boolean hasReportedThatNobodyAnswered(String fence) {
        ConnectRequest.ActionReport reported = ConnectRequest.ActionReport.newBuilder()
                .setOrderId(fence)
                .setFailure("the session host does not answer")
                .build();
        return fixture.current().heard(MessageCase.INVENTORY).stream()
                .map(ConnectRequest::getInventory)
                .anyMatch(inventory -> inventory.getEntriesCount() == 0
                        && inventory.getReportsList().contains(reported));
    }

    @Test
    void keepsAUserOutOnTheWordOfABroker() {
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.refusal("STALE_FENCE"));

        assertThat(fixture.admit(ticket(100))).isEqualTo(new Entry.Denied("stale_fence"));
    }

    @Test
    void asksNoBrokerAboutATicketThatIsBadInItself() {
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        String good = ticket(100);
        assertThat(fixture.admit(good)).isInstanceOf(Entry.Granted.class);

        assertThat(fixture.admit(good)).isEqualTo(new Entry.Denied("already_used"));
        assertThat(fixture.admit("nonsense")).isEqualTo(new Entry.Denied("malformed"));
        assertThat(fixture.current().heard(MessageCase.REDEEM)).hasSize(1);
    }

    @Test
    void decidesByItsLeaseWhenNoBrokerAnswersAndTellsTheNextOneTheSameBeforeItPings() {
        fixture.awaitLease();
        FakeBroker first = fixture.current();
        assertThat(fixture.admit(ticket(100)))
                .isEqualTo(new Entry.Granted(
                        new SessionId(new LogPosition(50, 0)), Optional.empty(), new Fence(new LogPosition(100, 0))));
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        FakeBroker next = fixture.otherThan(first);

        first.close();

        await().untilAsserted(
                        () -> assertThat(next.lastInventory().getEntriesList()).hasSize(1));
        assertThat(List.copyOf(next.heard).subList(0, 3))
                .extracting(ConnectRequest::getMessageCase)
                .containsExactly(MessageCase.REGISTER, MessageCase.REDEEM, MessageCase.PING);
        assertThat(next.heard.get(1)).isEqualTo(first.heard(MessageCase.REDEEM).get(0));
    }

    @Test
    void tellsTheTruthWhenAUserWhoIsInWouldBeRefused() {
        fixture.awaitLease();
        assertThat(fixture.admit(ticket(100))).isInstanceOf(Entry.Granted.class);
        ConnectRequest.Redeem asked =
                fixture.current().heard(MessageCase.REDEEM).get(0).getRedeem();

        fixture.current().redeemResult = Optional.of(FakeBroker.entryFor("alice"));
        fixture.answer(asked, FakeBroker.refusal("TICKET_EXPIRED"));

        await().untilAsserted(() ->
                assertThat(fixture.current().heard(MessageCase.REDEEM)).hasSize(2));
        ConnectRequest.Redeem reported =
                fixture.current().heard(MessageCase.REDEEM).get(1).getRedeem();
        assertThat(reported.getAdmitted()).isTrue();
        assertThat(reported.getRequestId()).isNotEqualTo(asked.getRequestId());
        assertThat(reported.getFence()).isEqualTo(asked.getFence());
    }

    @Test
    void asksAgainWhenABrokerCannotDecide() {
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.refusal("NO_PRIMARY"));
        var entry = fixture.knock(ticket(100));
        await().untilAsserted(() ->
                assertThat(fixture.current().heard(MessageCase.REDEEM).size()).isGreaterThan(1));
        assertThat(fixture.current().heard(MessageCase.REDEEM).stream().distinct())
                .hasSize(1);

        fixture.answerRedemptions(FakeBroker.entryFor("alice"));

        await().untilAsserted(() ->
                assertThat(fixture.current().lastInventory().getEntriesCount()).isEqualTo(1));
        assertThat(entry.join()).isInstanceOf(Entry.Granted.class);
    }

    @Test
    void hasAUserWaitForTheKeyOfABrokerThatHasJustCome() {
        fixture.restartWithLongTimeouts(LONG_WAIT, fresh -> {});
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        BrokerKey newKey = BrokerKey.ephemeral();

        var entry = fixture.knock(ticketBy(newKey, 100, Duration.ofSeconds(30)));
        // The status is of the same loop, so the ticket has been looked at.
        assertThat(fixture.status().leaseHeld()).isTrue();
        assertThat(entry).isNotDone();
        fixture.current()
                .say(ConnectResponse.newBuilder()
                        .setTicketKeys(ConnectResponse.TicketKeys.newBuilder()
                                .addKeys(ByteString.copyFrom(newKey.encodedPublicKey())))
                        .build());

        assertThat(entry.orTimeout(10, TimeUnit.SECONDS).join()).isInstanceOf(Entry.Granted.class);
    }

    @Test
    void hasAUserWaitForTheLeaseOfAHostThatHasJustRegistered() {
        fixture.restartWithLongTimeouts(LONG_WAIT, fresh -> fresh.answersPings = false);
        fixture.awaitHeard(MessageCase.PING);
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));

        var entry = fixture.knock(ticket(100));
        // The status is of the same loop, so the ticket has been looked at.
        assertThat(fixture.status().leaseHeld()).isFalse();
        assertThat(entry).isNotDone();
        fixture.current().answersPings = true;

        assertThat(entry.orTimeout(10, TimeUnit.SECONDS).join()).isInstanceOf(Entry.Granted.class);
    }

    @Test
    void keepsAUserOutWhoseTicketIsOfNoBroker() {
        fixture.awaitLease();

        assertThat(fixture.admit(ticketBy(BrokerKey.ephemeral(), 100, Duration.ofSeconds(30))))
                .isEqualTo(new Entry.Denied("unknown_key"));
    }

    @Test
    void keepsItsLeaseWhenTheNextBrokerHangsToo() {
        FakeBroker first = findTheNextBrokerSilent();

        // Lost at 10 s.
        fixture.sleep(Duration.ofMillis(7_500));

        await().until(() -> fixture.isWith(first));
        assertThat(fixture.status().leaseHeld()).isTrue();
    }

    @Test
    void leavesASilentBrokerInTimeAlthoughAnotherWasBusyLongAgo() {
        FakeBroker first = findTheNextBrokerSilent();
        fixture.sleep(Duration.ofSeconds(8));
        await().until(() -> fixture.isWith(first) && fixture.status().leaseHeld());
        FakeBroker second = fixture.otherThan(first);
        second.answersRegistrations = true;
        fixture.passTo(Duration.ofSeconds(22));

        first.answersPings = false;
        Duration left = fixture.passStep();
        while (fixture.isWith(first)) {
            left = fixture.passStep();
        }

        // Twice the usual patience would last until 28 s.
        assertThat(left).isLessThan(Duration.ofSeconds(27));
        await().until(() -> fixture.isWith(second));
    }

    /** After 4 s the agent has left its broker, which serves again from then on, and asks one that does not answer. */
    private FakeBroker findTheNextBrokerSilent() {
        fixture.awaitLease();
        fixture.stopClock();
        FakeBroker first = fixture.current();
        FakeBroker second = fixture.otherThan(first);
        first.answersPings = false;
        second.answersRegistrations = false;
        fixture.sleep(Duration.ofSeconds(4));
        await().until(() -> !second.heard(MessageCase.REGISTER).isEmpty());
        first.answersPings = true;
        return first;
    }

    @Test
    void letsNobodyInWithoutALease() {
        fixture.startAnew(false, fresh -> fresh.answersPings = false);
        fixture.awaitHeard(MessageCase.PING);

        assertThat(fixture.admit(ticket(100))).isEqualTo(new Entry.Denied("outside_lease"));
    }

    @Test
    void losesItsLeaseInItsSleep() {
        fixture.awaitLease();
        fixture.answerNoPings();

        fixture.sleep(Duration.ofHours(1));

        assertThat(fixture.admit(ticket(100))).isEqualTo(new Entry.Denied("outside_lease"));
    }

    @Test
    void keepsAUserOutWhoseTicketExpiresInTheWait() {
        fixture.restartWithLongTimeouts(LONG_WAIT, fresh -> {});
        fixture.awaitLease();
        fixture.answerNoPings();
        var entry = fixture.knock(ticketFor(100, Duration.ofSeconds(5)));
        fixture.awaitHeard(MessageCase.REDEEM);

        fixture.sleep(Duration.ofSeconds(6));

        assertThat(entry.orTimeout(10, TimeUnit.SECONDS).join()).isEqualTo(new Entry.Denied("expired"));
    }

    @Test
    void keepsAUserOutWhoseWaitOutlastsTheLease() {
        fixture.restartWithLongTimeouts(LONG_WAIT, fresh -> {});
        fixture.awaitLease();
        fixture.answerNoPings();
        var entry = fixture.knock(ticket(100));
        fixture.awaitHeard(MessageCase.REDEEM);

        fixture.sleep(Duration.ofHours(1));

        assertThat(entry.orTimeout(10, TimeUnit.SECONDS).join()).isEqualTo(new Entry.Denied("outside_lease"));
    }

    @Test
    void sendsNoInventoryWhileABrokersWordIsMissing() {
        fixture.awaitLease();
        fixture.awaitHeard(MessageCase.INVENTORY);
        var entry = fixture.knock(ticket(100));
        await().untilAsserted(() ->
                assertThat(fixture.current().heard(MessageCase.REDEEM)).hasSize(1));
        int before = fixture.current().heard(MessageCase.INVENTORY).size();

        fixture.sessions.arrive(new UserName("bob"));
        await().until(entry::isDone);
        assertThat(fixture.current().heard(MessageCase.INVENTORY)).hasSize(before);

        ConnectRequest.Redeem asked =
                fixture.current().heard(MessageCase.REDEEM).get(0).getRedeem();
        fixture.answer(asked, FakeBroker.entryFor("alice"));
        await().untilAsserted(() ->
                assertThat(fixture.current().lastInventory().getEntriesCount()).isEqualTo(2));
        assertThat(fixture.current().lastInventory().getEpoch()).isGreaterThan(asked.getEpoch());
    }
}
