package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.core.model.security.UserName;
import io.usher.proto.v1.ConnectRequest.Inventory;
import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** When an agent sends all of its sessions, and when only those that have changed. */
@Timeout(30)
class AgentInventoryTest {

    private static final String OF_ANNA = "sessions/s-1-0";
    private static final String OF_BERTA = "sessions/s-2-0";

    private final AgentFixture fixture = new AgentFixture();
    private String anna;

    @BeforeEach
    void reportTwoSessions() {
        fixture.startAnew(false, fresh -> {
            fresh.takesChanges = true;
            fresh.sessionOfUser = Map.of("anna", OF_ANNA, "berta", OF_BERTA);
        });
        anna = fixture.sessions.arrive(new UserName("anna"));
        fixture.sessions.arrive(new UserName("berta"));
        awaitInventory(sent -> sent.getEntriesList().stream()
                .anyMatch(entry -> entry.getSession().equals(OF_BERTA)));
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void sendsWhatHasChangedAndAllAtTheInterval() {
        fixture.sessions.disconnect(anna);
        Inventory disconnected = awaitInventory(sent -> users(sent).equals(List.of("anna")));
        fixture.sessions.end(anna);
        Inventory gone = awaitInventory(sent -> sent.getPartial().getGoneSessionsCount() > 0);
        fixture.passTo(Duration.ofSeconds(31));

        assertThat(disconnected.hasPartial()).isTrue();
        assertThat(gone.getPartial().getGoneSessionsList()).containsExactly(OF_ANNA);
        assertThat(gone.getEntriesList()).isEmpty();
        assertThat(users(awaitInventory(sent -> !sent.hasPartial()))).containsExactly("berta");
    }

    @Test
    void sendsAllWhenTheBrokersDoNotKnowASessionThatHasChanged() {
        fixture.current().sessionOfUser = Map.of();

        fixture.sessions.disconnect(anna);

        Inventory full = awaitInventory(
                sent -> !sent.hasPartial() && sent.getEntries(0).getState() == InventoryEntry.State.STATE_DISCONNECTED);
        assertThat(users(full)).containsExactly("anna", "berta");
    }

    @Test
    void sendsAllToABrokerThatNoLongerAsksForChanges() {
        fixture.current().takesChanges = false;
        long before = fixture.current().lastInventory().getEpoch();
        fixture.askForInventory();
        awaitInventory(sent -> sent.getEpoch() > before);

        fixture.sessions.end(anna);

        assertThat(awaitInventory(sent -> !users(sent).contains("anna")).hasPartial())
                .isFalse();
    }

    @Test
    void reportsAUserWhoCameAndWentWhileAnInventoryWasOnItsWay() {
        FakeBroker broker = fixture.current();
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("carl"));
        broker.answersInventories = false;
        fixture.sessions.disconnect(anna);
        Inventory unanswered = awaitInventory(sent -> users(sent).equals(List.of("anna")));

        fixture.leave((Entry.Granted) fixture.admit(AgentFixture.ticket(51)), false);
        broker.answer(unanswered);

        Inventory next = awaitInventory(sent -> sent.getEpoch() > unanswered.getEpoch());
        assertThat(next.hasPartial()).isFalse();
        assertThat(users(next)).containsExactly("anna", "berta");
    }

    private Inventory awaitInventory(Predicate<Inventory> wanted) {
        return await().until(() -> fixture.current().lastInventory(), wanted);
    }

    private static List<String> users(Inventory inventory) {
        return inventory.getEntriesList().stream().map(InventoryEntry::getUser).toList();
    }
}
