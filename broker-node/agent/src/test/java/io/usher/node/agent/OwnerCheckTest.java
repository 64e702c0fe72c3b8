package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserDomains;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.SessionId;
import io.usher.node.agent.session.HostConnection;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.XDisplay;
import io.usher.node.ticket.Fingerprint;
import io.usher.node.ticket.Ticket;
import io.usher.proto.v1.ConnectResponse.RedeemResult;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may keep a desktop that a client with a ticket has logged on to. */
class OwnerCheckTest {
    private static final int DISPLAY = 10;

    private final List<String> done = new ArrayList<>();
    private final OwnerCheck check = new OwnerCheck(new Recorder());
    private Duration now = Duration.ofHours(1);

    @ParameterizedTest
    @CsvSource({
        "alice, '', alice, confirmed 1",
        "alice, '', Alice@corp.example, confirmed 1",
        "alexandra, alexandra, alexandra.long, confirmed 1",
        "alexandra~10.1.2.3, alexandra, alexandra.long, confirmed 1",
        "alexandra, '', alexandra.long, reset alexandra.long;closed 1",
        "alexandra, alexandra, alice, reset alice;closed 1",
        "guest, '', alice, reset alice;closed 1"
    })
    void aNewDesktopStaysOnlyIfItIsThatOfTheTicket(String user, String prefix, String owner, String expected) {
        arrive(1, strict(user).setOwnerPrefix(prefix));

        observe(desktop(owner));
        check.traced(Map.of(connection(1), Set.of(owner)));

        assertThat(String.join(";", done)).isEqualTo(expected);
    }

    @Test
    void aDesktopIsEndedOnlyWhenXrdpHasConnectedItsClient() {
        arrive(1, strict("guest"));
        XDisplay display = new XDisplay(DISPLAY, now, Optional.empty());

        observe(desktop("alice", ObservedState.DISCONNECTED, display));
        assertThat(done).isEmpty();
        observe(desktop("alice", ObservedState.ACTIVE, display));
        observe(desktop("alice", ObservedState.ACTIVE, display));

        assertThat(done).containsExactly("reset alice");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDesktopThatNoClientReachesIsEndedToo(boolean hasLeft) {
        arrive(1, strict("guest"));
        ObservedSession unreached =
                desktop("alice", ObservedState.DISCONNECTED, new XDisplay(DISPLAY, now, Optional.empty()));
        observe(unreached);
        assertThat(done).isEmpty();

        if (hasLeft) {
            check.left(ticket(1, "guest").fence(), now);
        } else {
            now = now.plusSeconds(10);
        }
        observe(unreached);

        assertThat(done).containsExactly("reset alice");
    }

    @Test
    void anExistingDesktopLosesOnlyTheClient() {
        ObservedSession existing = desktop("alice");
        observe(existing);
        arrive(1, strict("guest"));
        arrive(2, strict("alice"));

        observe(existing);
        check.traced(Map.of(connection(1), Set.of("alice"), connection(2), Set.of("alice")));

        assertThat(done).containsExactlyInAnyOrder("closed 1", "confirmed 2");
    }

    @Test
    void theTicketOfADesktopThatHasEndedJustifiesNoOther() {
        arrive(1, strict("alice").setCheckOwner(false));
        observe(desktop("alice"));
        check.left(ticket(1, "alice").fence(), now);
        check.observed(List.of(), now);
        arrive(2, strict("guest"));

        observe(desktop("alice"));

        assertThat(done).containsExactly("reset alice");
    }

    @Test
    void leavingBeforeTheDesktopIsSeenDoesNotKeepIt() {
        arrive(1, strict("guest"));
        check.left(ticket(1, "guest").fence(), now);

        ObservedSession late = desktop("alice");
        observe(late);
        now = now.plusMinutes(2);
        observe(late);

        assertThat(done).containsExactly("reset alice", "abandoned 1");
    }

    @Test
    void aClientThatIdlesAtTheLogonWindowCostsNobodyElseADesktop() {
        arrive(1, strict("guest"));
        arrive(2, strict("alice"));
        ObservedSession own = desktop("alice");
        observe(own);
        check.traced(Map.of(connection(2), Set.of("alice")));
        check.left(ticket(2, "alice").fence(), now);

        now = now.plusHours(1);
        observe(own);
        observe(own);

        assertThat(done).containsExactly("confirmed 2");
        assertThat(check.unconfirmed()).containsExactly(connection(1));
    }

    @Test
    void withoutABrokerTheTicketItselfNamesTheUser() {
        arrive(1, strict("bob"));
        check.reached(ticket(2, "guest"), connection(2), () -> done.add("closed 2"), now);
        check.reached(ticket(3, "alice"), connection(3), () -> done.add("closed 3"), now);

        observe(desktop("alice"));
        check.traced(Map.of(connection(2), Set.of("alice"), connection(3), Set.of("alice")));

        assertThat(done).containsExactlyInAnyOrder("closed 2", "confirmed 3");
    }

    @Test
    void eachConnectionOfAFileIsChecked() {
        arrive(1, strict("guest"));
        observe(desktop("guest"));
        check.traced(Map.of(connection(1), Set.of("guest")));
        check.left(ticket(1, "guest").fence(), now);

        arrive(1, strict("guest"));

        assertThat(check.unconfirmed()).containsExactly(connection(1));
    }

    @Test
    void otherSitesAreNotChecked() {
        arrive(1, strict("guest").setCheckOwner(false));

        observe(desktop("alice"));

        assertThat(check.unconfirmed()).isEmpty();
        assertThat(done).isEmpty();
    }

    @Test
    void claimingTheDisplayOfAColleagueProvesNothing() {
        check.observed(List.of(desktop("guest"), desktop("alice")), now);
        arrive(1, strict("guest"));
        arrive(2, strict("guest"));
        check.traced(Map.of(connection(1), Set.of("alice"), connection(2), Set.of("guest", "alice")));
        assertThat(done).containsExactlyInAnyOrder("closed 1", "closed 2");
    }

    @Test
    void aClientThatCannotBeTracedIsDisconnected() {
        arrive(1, strict("guest"));
        check.notTraced();
        check.traced(Map.of(connection(1), Set.of()));
        assertThat(done).isEmpty();
        check.traced(Map.of(connection(1), Set.of("unlisted")));
        assertThat(done).containsExactly("closed 1");
    }

    private static RedeemResult.Builder strict(String user) {
        return RedeemResult.newBuilder().setUser(user).setCheckOwner(true);
    }

    private void arrive(int number, RedeemResult.Builder answer) {
        Ticket ticket = ticket(number, answer.getUser());
        check.admitted(ticket, answer.build(), now);
        check.reached(ticket, connection(number), () -> done.add("closed " + number), now);
    }

    private void observe(ObservedSession desktop) {
        check.observed(List.of(desktop), now);
    }

    private ObservedSession desktop(String owner) {
        return desktop(owner, ObservedState.ACTIVE, new XDisplay(DISPLAY, now, Optional.empty()));
    }

    private static ObservedSession desktop(String owner, ObservedState state, XDisplay display) {
        return new ObservedSession(
                owner, new UserName(owner), state, Optional.empty(), Instant.EPOCH, false, Optional.of(display));
    }

    private static HostConnection connection(int number) {
        return new HostConnection(new InetSocketAddress(40_000 + number), new InetSocketAddress(3390));
    }

    private static Ticket ticket(int number, String user) {
        LogPosition position = new LogPosition(number, 0);
        return new Ticket(
                new Fence(position),
                new SessionId(position),
                new LogTime(FakeBroker.LOG_TIME),
                new HostIncarnation(position),
                Fingerprint.of("h1"),
                Fingerprint.of(user));
    }

    private final class Recorder implements OwnerCheck.Host {
        @Override
        public NameForm names() {
            return new NameForm(false, UserDomains.DROPPED);
        }

        @Override
        public void reset(String key) {
            done.add("reset " + key);
        }

        @Override
        public void confirmed(Ticket ticket) {
            done.add("confirmed " + ticket.fence().position().index());
        }

        @Override
        public void abandoned(Ticket ticket) {
            done.add("abandoned " + ticket.fence().position().index());
        }
    }
}
