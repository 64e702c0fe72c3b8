package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogPosition;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserDomains;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.SessionId;
import io.usher.node.agent.session.ObservedSession;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectResponse.Binding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PresenceTest {
    private static final SessionId SESSION = new SessionId(new LogPosition(9, 0));
    private static final Duration NOW = Duration.ofMinutes(5);

    private final Presence presence = new Presence(Duration.ofMinutes(1), new NameCheck(warning -> {}));

    @Test
    void namesADesktopThatIsUpBeforeItsClientIsAttached() {
        presence.arrived(SESSION, "alice", NOW);

        presence.observe(List.of(desktop(ObservedState.DISCONNECTED)), NOW);
        assertThat(presence.entries()).containsExactly(entry(ConnectRequest.InventoryEntry.State.STATE_ARRIVING));

        presence.observe(List.of(desktop(ObservedState.ACTIVE)), NOW);
        assertThat(presence.entries()).containsExactly(entry(ConnectRequest.InventoryEntry.State.STATE_ACTIVE));

        presence.observe(List.of(desktop(ObservedState.DISCONNECTED)), NOW);
        assertThat(presence.entries()).containsExactly(entry(ConnectRequest.InventoryEntry.State.STATE_DISCONNECTED));
    }

    @Test
    void namesADesktopThatWasUpBeforeTheBrokersToldOfItsUser() {
        presence.observe(List.of(desktop(ObservedState.ACTIVE)), NOW);

        presence.arrived(SESSION, "alice", NOW);

        assertThat(presence.entries()).containsExactly(entry(ConnectRequest.InventoryEntry.State.STATE_ARRIVING));
    }

    @Test
    void knowsTheDesktopOfAUserWhomTheHostNamesWithADomain() {
        presence.name(new NameForm(false, UserDomains.DROPPED));
        presence.arrived(SESSION, "corp\\alice@corp.example", NOW);

        presence.observe(List.of(desktop(ObservedState.ACTIVE)), NOW);

        assertThat(presence.entries()).containsExactly(entry(ConnectRequest.InventoryEntry.State.STATE_ACTIVE));
    }

    @Test
    void onlyALogonFromAPortalClosesTheEarlierClients() {
        presence.arrived(SESSION, "alice", NOW);
        presence.observe(List.of(desktop(ObservedState.ACTIVE)), NOW);
        var earlier = presence.connected(SESSION);
        presence.connected(SESSION);
        presence.expectPortalLogon(AgentResourceNames.session(SESSION));
        assertThat(earlier).isNotDone();

        var tab = presence.connected(SESSION);
        presence.connected(SESSION);

        assertThat(earlier).isDone();
        assertThat(tab).isNotDone();
    }

    @Test
    void aSessionIsNotDisconnectedBetweenAClientAndTheTabThatReplacesIt() {
        presence.arrived(SESSION, "alice", NOW);
        presence.observe(List.of(desktop(ObservedState.ACTIVE)), NOW);
        presence.connected(SESSION);
        presence.expectPortalLogon(AgentResourceNames.session(SESSION));
        presence.arrived(SESSION, "alice", NOW);
        presence.connected(SESSION);
        presence.observe(List.of(desktop(ObservedState.ACTIVE)), NOW);

        presence.left(SESSION, NOW);
        presence.observe(List.of(desktop(ObservedState.DISCONNECTED)), NOW);
        assertThat(presence.entries()).containsExactly(entry(ConnectRequest.InventoryEntry.State.STATE_ARRIVING));

        presence.left(SESSION, NOW);
        assertThat(presence.entries()).containsExactly(entry(ConnectRequest.InventoryEntry.State.STATE_DISCONNECTED));
    }

    @Test
    void forgetsAnArrivalThatLedToNothing() {
        presence.arrived(SESSION, "alice", NOW);

        presence.observe(List.of(), NOW.plusSeconds(60));
        assertThat(presence.entries()).hasSize(1);
        presence.observe(List.of(), NOW.plusSeconds(61));
        assertThat(presence.entries()).isEmpty();
    }

    @Test
    void keepsAnArrivalWhileTheUserIsAtTheLoginWindow() {
        presence.connected(SESSION);
        presence.arrived(SESSION, "alice", NOW);

        presence.observe(List.of(), NOW.plusSeconds(70));
        assertThat(presence.entries()).hasSize(1);
        presence.left(SESSION, NOW.plusSeconds(80));
        presence.observe(List.of(), NOW.plusSeconds(140));
        assertThat(presence.entries()).hasSize(1);
        presence.observe(List.of(), NOW.plusSeconds(141));
        assertThat(presence.entries()).isEmpty();
    }

    @Test
    void keepsAnArrivalWhenAnEarlierClientOfTheSessionLeaves() {
        presence.connected(SESSION);
        presence.connected(SESSION);
        presence.arrived(SESSION, "alice", NOW);

        presence.left(SESSION, NOW);

        presence.observe(List.of(), NOW.plusSeconds(70));
        assertThat(presence.entries()).hasSize(1);
    }

    @Test
    void forgetsAUserWhoReturnsAndLogsOffBetweenTwoObservations() {
        returnToTheDesktop();

        presence.left(SESSION, NOW.plusMillis(500));
        presence.observe(List.of(), NOW.plusSeconds(1));

        assertThat(presence.entries()).isEmpty();
    }

    @Test
    void keepsAReturningUserWhoseDesktopEndsBeforeTheLogon() {
        returnToTheDesktop();

        presence.observe(List.of(), NOW.plusSeconds(1));

        assertThat(presence.entries())
                .extracting(ConnectRequest.InventoryEntry::getState)
                .containsExactly(ConnectRequest.InventoryEntry.State.STATE_ARRIVING);
    }

    @Test
    void tellsOfEachKeyOnce() {
        presence.observe(List.of(desktop(ObservedState.ACTIVE), desktop(ObservedState.DISCONNECTED)), NOW);

        assertThat(presence.entries())
                .extracting(ConnectRequest.InventoryEntry::getState)
                .containsExactly(ConnectRequest.InventoryEntry.State.STATE_ACTIVE);
    }

    private void returnToTheDesktop() {
        presence.observe(List.of(desktop(ObservedState.DISCONNECTED)), NOW);
        presence.bind(List.of(Binding.newBuilder()
                .setKey("xrdp-10-1")
                .setSession(AgentResourceNames.session(SESSION))
                .build()));
        presence.arrived(SESSION, "alice", NOW);
        presence.connected(SESSION);
    }

    private static ObservedSession desktop(ObservedState state) {
        return new ObservedSession("xrdp-10-1", new UserName("alice"), state, Optional.empty(), Instant.EPOCH);
    }

    private static ConnectRequest.InventoryEntry entry(ConnectRequest.InventoryEntry.State state) {
        return ConnectRequest.InventoryEntry.newBuilder()
                .setKey("xrdp-10-1")
                .setSession("sessions/s-9-0")
                .setUser("alice")
                .setState(state)
                .build();
    }
}
