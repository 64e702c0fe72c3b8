package io.usher.node.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Outcome;
import io.usher.core.command.Answer.Granted;
import io.usher.core.command.AssignSession;
import io.usher.core.command.Command;
import io.usher.core.command.ExpireLeases;
import io.usher.core.command.RedeemTicket;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.node.api.ApiFixture;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Users who are sent to a host that their clients do not reach. */
class MissedArrivalsTest {

    private final ApiFixture api = new ApiFixture().furnish();
    private final MissedArrivals arrivals =
            new MissedArrivals(() -> Instant.ofEpochMilli(api.broker.now().epochMillis()));
    private int epoch;

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void namesAHostWhereManyUsersInARowDidNotArrive() {
        miss(MissedArrivals.MANY - 1);
        assertThat(arrivals.warning()).isEmpty();

        miss(MissedArrivals.MANY);

        assertThat(arrivals.warning().orElseThrow().toString()).contains("did not connect to h1;", "'usher host get'");
    }

    @Test
    void isSilentWhileOthersArrive() {
        miss(MissedArrivals.MANY - 1);
        Granted granted = assign("anna");
        apply(new RedeemTicket(
                granted.host(), granted.incarnation(), ++epoch, granted.session(), granted.fence(), false));
        miss(MissedArrivals.MANY - 1);

        assertThat(arrivals.warning()).isEmpty();
    }

    @Test
    void takesNoticeOfEachUserOnce() {
        for (int i = 0; i < 2 * MissedArrivals.MANY; i++) {
            miss(1);
        }

        assertThat(arrivals.warning()).isEmpty();
    }

    @Test
    void isSilentSoonAfterNobodyIsSentThereAnyMore() {
        miss(MissedArrivals.MANY);
        api.broker.elapse(MissedArrivals.RECENT.plusSeconds(1));

        assertThat(arrivals.warning()).isEmpty();
    }

    /** That many users save the file for their client and do not open it, or cannot. */
    private void miss(int users) {
        for (int i = 0; i < users; i++) {
            assign("user" + i);
        }
        api.broker.elapse(Duration.ofMinutes(1));
        apply(new ExpireLeases(100));
    }

    private Granted assign(String user) {
        return (Granted) apply(new AssignSession(new UserName(user), new ResourceId("desk"), ClientInfo.UNKNOWN))
                .reply();
    }

    private Outcome apply(Command command) {
        Outcome outcome = api.broker.apply(command);
        arrivals.applied(outcome.time(), outcome.events());
        return outcome;
    }
}
