package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.node.ticket.BrokerKey;
import io.usher.proto.v1.ConnectRequest.MessageCase;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The site of a running agent was lost, and one that began with a backup is there in its place. */
class AgentAtAnotherSiteTest {
    private static final Duration EARLIER = Duration.ofHours(1);

    private final AgentFixture fixture = new AgentFixture();
    private final BrokerKey key = BrokerKey.ephemeral();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void letsUsersInThoughLogTimeIsEarlierThere() {
        fixture.awaitLease();
        fixture.answerRedemptions(FakeBroker.entryFor("alice"));
        assertThat(fixture.admit(AgentFixture.ticket(100))).isInstanceOf(Entry.Granted.class);

        FakeBroker restored = replaceTheSite();
        await().until(() -> fixture.isWith(restored) && fixture.status().leaseHeld());

        Duration life = Duration.ofSeconds(30).minus(EARLIER);
        assertThat(fixture.admit(AgentFixture.ticketBy(key, 200, life))).isInstanceOf(Entry.Granted.class);
    }

    @Test
    void hasNoLeaseThereBeforeItHasToldWhoIsIn() {
        fixture.awaitLease();
        fixture.bothBrokers(each -> each.answersInventories = false);

        FakeBroker restored = replaceTheSite();
        await().until(() -> !restored.heard(MessageCase.INVENTORY).isEmpty());
        assertThat(fixture.status().leaseHeld()).isFalse();

        restored.answer(restored.lastInventory());
        fixture.awaitLease();
    }

    private FakeBroker replaceTheSite() {
        FakeBroker old = fixture.current();
        FakeBroker restored = fixture.otherThan(old);
        restored.key = key;
        restored.logTime = FakeBroker.LOG_TIME - EARLIER.toMillis();
        old.close();
        return restored;
    }
}
