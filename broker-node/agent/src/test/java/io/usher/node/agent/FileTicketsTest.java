package io.usher.node.agent;

import static io.usher.node.agent.AgentFixture.ticket;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.net.InetAddresses;
import io.usher.core.model.security.UserName;
import io.usher.node.ticket.BrokerKey;
import io.usher.node.ticket.TicketCodec;
import io.usher.proto.v1.ConnectRequest.MessageCase;
import io.usher.proto.v1.ConnectResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client of an .rdp file may connect again until it has logged on. */
@Timeout(30)
class FileTicketsTest {
    private static final String FILE = TicketCodec.forFile(ticket(100));
    private static final Entry USED = new Entry.Denied("already_used");
    private static final UserName ALICE = new UserName("alice");

    private final AgentFixture fixture = new AgentFixture();

    @BeforeEach
    void start() {
        fixture.awaitLease();
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void keepsTheSeatAndAdmitsTheClientAgainLongAfterItsTicketHasExpired() {
        fixture.leave(enter(FILE), true);
        fixture.bothBrokers(broker ->
                broker.logTime = FakeBroker.LOG_TIME + Duration.ofMinutes(4).toMillis());
        pass(Duration.ofMinutes(4));

        assertThat(fixture.status().sessions()).isEqualTo(1);
        assertThat(fixture.admit(FILE))
                .isInstanceOfSatisfying(
                        Entry.Granted.class, entry -> assertThat(entry.user()).contains("alice"));
    }

    @Test
    void freesTheSeatWhenTheTimeIsUp() {
        fixture.leave(enter(FILE), true);
        pass(FileTickets.WINDOW);

        await().until(() -> fixture.status().sessions() == 0);
        assertThat(fixture.admit(FILE)).isInstanceOf(Entry.Denied.class);
    }

    @Test
    void admitsNoOtherAddressAndNoForgedTicket() {
        fixture.leave(enter(FILE), true);
        String forged = TicketCodec.forFile(AgentFixture.ticketBy(BrokerKey.ephemeral(), 100, Duration.ofSeconds(30)));

        assertThat(fixture.knock(FILE, InetAddresses.forString("192.0.2.7")).join())
                .isEqualTo(USED);
        assertThat(fixture.admit(forged)).isEqualTo(new Entry.Denied("unknown_key"));
        assertThat(fixture.admit(FILE)).isInstanceOf(Entry.Granted.class);
    }

    @Test
    void aTicketThatWasUsedWithoutTheMarkStaysUsed() {
        fixture.leave(enter(ticket(100)), true);

        assertThat(fixture.admit(FILE)).isEqualTo(USED);
    }

    @Test
    void admitsALimitedNumberOfConnections() {
        fixture.leave(enter(FILE), true);
        for (int connection = 2; connection <= FileTickets.MAX_CONNECTIONS; connection++) {
            fixture.leave((Entry.Granted) fixture.admit(FILE), true);
        }

        assertThat(fixture.admit(FILE)).isEqualTo(USED);
    }

    @Test
    void admitsOneConnectionAtATime() {
        fixture.restartWithLongTimeouts(Duration.ofSeconds(2), fresh -> {});
        fixture.awaitLease();
        Entry.Granted first = enter(FILE);
        assertThat(fixture.admit(FILE)).isEqualTo(USED);

        CompletableFuture<Entry> second = fixture.knock(FILE);
        fixture.leave(first, true);

        assertThat(second.join()).isInstanceOf(Entry.Granted.class);
    }

    @Test
    void aLogonUsesTheTicketUp() {
        Entry.Granted entry = enter(FILE);
        fixture.showScreen(entry);
        fixture.sessions.arrive(ALICE);
        pass(Duration.ZERO);
        fixture.sessions.leave(ALICE);
        fixture.leave(entry, true);
        pass(Duration.ZERO);

        assertThat(fixture.admit(FILE)).isEqualTo(USED);
    }

    @Test
    void aLogonWindowIsNoLogon() {
        Entry.Granted entry = enter(FILE);
        fixture.showScreen(entry);
        fixture.leave(entry, true);
        pass(Duration.ZERO);

        assertThat(fixture.admit(FILE)).isInstanceOf(Entry.Granted.class);
    }

    @Test
    void anotherClientAtTheDesktopIsNoLogon() {
        fixture.sessions.arrive(ALICE);
        fixture.leave(enter(FILE), true);
        pass(Duration.ZERO);

        assertThat(fixture.admit(FILE)).isInstanceOf(Entry.Granted.class);
    }

    @Test
    void aLaterAssignmentVoidsTheTicket() {
        fixture.leave(enter(FILE), true);
        fixture.answerRedemptions(FakeBroker.refusal("STALE_FENCE"));

        assertThat(fixture.admit(FILE)).isEqualTo(new Entry.Denied("stale_fence"));
    }

    @Test
    void withoutBrokersTheLeaseAndTheLatestTicketDecide() {
        fixture.leave(enter(FILE), true);
        fixture.bothBrokers(broker -> broker.redeemResult = Optional.empty());
        fixture.leave((Entry.Granted) fixture.admit(FILE), true);
        assertThat(fixture.admit(ticket(101))).isInstanceOf(Entry.Granted.class);

        assertThat(fixture.admit(FILE)).isEqualTo(USED);
    }

    @Test
    void admitsNobodyOutsideTheLease() {
        fixture.leave(enter(FILE), true);
        fixture.goOutsideTheLease();

        assertThat(fixture.admit(FILE)).isEqualTo(new Entry.Denied("outside_lease"));
    }

    @Test
    void aLogOffVoidsTheTicketAndFreesTheSeat() {
        String beforeTheOrder = TicketCodec.forFile(ticket(55));
        fixture.leave(enter(beforeTheOrder), true);
        fixture.awaitHeard(MessageCase.INVENTORY);
        fixture.order(ConnectResponse.Order.Kind.KIND_LOG_OFF, "arriving-s-50-0");
        pass(Duration.ofSeconds(3));

        await().until(() -> fixture.status().sessions() == 0);
        assertThat(fixture.admit(beforeTheOrder)).isEqualTo(USED);
    }

    @Test
    void aSessionHostThatIsDownFreesTheSeat() {
        fixture.leave(enter(FILE), true);
        fixture.turnAway(FILE);
        pass(Duration.ofSeconds(3));

        await().until(() -> fixture.status().sessions() == 0);
    }

    /** Connects for the first time. Afterwards the brokers answer as they do for a ticket that was redeemed. */
    private Entry.Granted enter(String token) {
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        Entry.Granted entry = (Entry.Granted) fixture.admit(token);
        fixture.connect(entry.session());
        fixture.answerRedemptions(FakeBroker.refusal("TICKET_USED"));
        return entry;
    }

    /** Returns when the agent has observed its sessions that much later, and holds its lease. */
    private void pass(Duration time) {
        // The status is of the same loop, so earlier reports are taken before the time passes.
        fixture.status();
        fixture.sleep(time);
        int looks = fixture.looks.get();
        await().until(() -> fixture.looks.get() > looks + 2);
        fixture.awaitLease();
    }
}
