package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.proto.v1.ConnectResponse.MessageCase;
import io.usher.proto.v1.UserQuota;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What agents are told to enforce, and what staff learn from a host that cannot measure. */
@Timeout(30)
class HostUsageTest {

    private final ApiFixture api = new ApiFixture().furnish();
    private final FakeAgent agent = new FakeAgent(api);
    private final TextCalls calls = new TextCalls(api.channel);

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void aUserWhoIsAloneOnAHostGetsMoreOfItsMemory() {
        agent.register("a1");
        assertThat(quota(1))
                .isEqualTo(UserQuota.newBuilder()
                        .setMemoryPercent(75)
                        .setTasks(8_192)
                        .build());

        calls.ask("UpdateHost", "host { name: 'hosts/a1' max_sessions: 1 }");
        assertThat(quota(2).getMemoryPercent()).isEqualTo(90);
    }

    @Test
    void aHostThatCannotMeasureSaysSoAndEndsNoJobs() {
        agent.register("a1");

        assertThat(calls.ask("GetHostUsage", "name: 'hosts/a1'").toString()).contains("its agent is simulated");
        assertThatThrownBy(() -> calls.ask("EndJobs", "name: 'hosts/a1' user: 'anna'"))
                .hasMessageContaining("no jobs were ended on host a1");
        assertThat(calls.ask("ListAuditEntries", "").toString()).contains("EndJobs", "jobsOf", "anna");
    }

    private UserQuota quota(long epoch) {
        agent.say(FakeAgent.inventory(epoch));
        return agent.last(MessageCase.INVENTORY_TAKEN)
                .getInventoryTaken()
                .getTerms()
                .getUserQuota();
    }
}
