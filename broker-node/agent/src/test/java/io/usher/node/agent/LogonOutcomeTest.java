package io.usher.node.agent;

import static io.usher.node.agent.AgentFixture.ticket;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.core.model.security.UserName;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.MessageCase;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Users with several tickets for their session, and users who get no desktop. */
@Timeout(30)
class LogonOutcomeTest {
    /** After everything that a test does. */
    private static final Duration LATER = Duration.ofDays(100_000);

    private final AgentFixture fixture = new AgentFixture();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void tellsOfAUserWhoGotNoDesktopSoonAfterTheClientIsGone() {
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        Entry.Granted entry = (Entry.Granted) fixture.admit(ticket(100));
        fixture.connect(entry.session());
        fixture.unserved.put("Alice", LATER);
        fixture.leave(entry, true);
        assertThat(fixture.status().sessions())
                .as("the desktop may be on its way")
                .isEqualTo(1);

        fixture.sleep(Duration.ofSeconds(3));

        await().until(() -> hasReported("100-0", "the session host started no desktop"));
    }

    @Test
    void blamesNobodyForAUserWhoGaveUpAtTheLogonWindow() {
        // The host has failed somebody else, and the same user before.
        fixture.unserved.putAll(Map.of("bob", LATER, "alice", Duration.ZERO));
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        Entry.Granted entry = (Entry.Granted) fixture.admit(ticket(100));
        fixture.connect(entry.session());
        fixture.leave(entry, true);
        assertThat(fixture.status().sessions()).isEqualTo(1);

        fixture.sleep(Duration.ofSeconds(3));
        await().until(() -> fixture.status().sessions() == 0);
        await().until(() -> fixture.current().lastInventory().getEntriesCount() == 0);

        assertThat(fixture.current().heard(MessageCase.INVENTORY))
                .allMatch(message -> message.getInventory().getReportsList().isEmpty());
    }

    @Test
    void blamesNobodyForADesktopThatHasAnotherName() {
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        Entry.Granted entry = (Entry.Granted) fixture.admit(ticket(100));
        fixture.connect(entry.session());
        fixture.unserved.put("alice", LATER);
        fixture.sessions.arrive(new UserName("alice@corp.example"));
        await().until(() -> fixture.status().sessions() == 2);
        fixture.leave(entry, true);

        fixture.sleep(Duration.ofSeconds(4));
        int looks = fixture.looks.get();
        await().until(() -> fixture.looks.get() > looks + 2);

        assertThat(fixture.status().sessions()).isEqualTo(2);
        assertThat(fixture.current().lastInventory().getReportsList()).isEmpty();
    }

    @Test
    void letsAUserInWithBothTicketsOfTwoApplicationsInAnyOrder() {
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));

        assertThat(fixture.admit(ticket(101))).isInstanceOf(Entry.Granted.class);
        assertThat(fixture.admit(ticket(100))).isInstanceOf(Entry.Granted.class);
        assertThat(fixture.admit(ticket(100))).isEqualTo(new Entry.Denied("already_used"));
    }

    @Test
    void takesNoOlderTicketOnItsOwnWord() {
        fixture.awaitLease();

        assertThat(fixture.admit(ticket(101))).isInstanceOf(Entry.Granted.class);
        assertThat(fixture.admit(ticket(100))).isEqualTo(new Entry.Denied("superseded"));
    }

    private boolean hasReported(String fence, String why) {
        ConnectRequest.ActionReport reported = ConnectRequest.ActionReport.newBuilder()
                .setOrderId(fence)
                .setFailure(why)
                .build();
        return fixture.current().heard(MessageCase.INVENTORY).stream()
                .map(ConnectRequest::getInventory)
                .anyMatch(inventory -> inventory.getEntriesCount() == 0
                        && inventory.getReportsList().contains(reported));
    }
}
