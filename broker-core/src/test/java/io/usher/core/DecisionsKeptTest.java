package io.usher.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.AssignSession;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreatePool;
import io.usher.core.command.CreateResource;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.state.Limits;
import io.usher.core.transcript.Stage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Every decision can be asked for, refusals too, until so many others have followed; histories are too short to see.
 */
class DecisionsKeptTest {

    private static final PoolId POOL = new PoolId("office");
    private static final ResourceId DESK = new ResourceId("desk");

    private final Broker broker = Broker.empty();

    @Test
    void theLatestAreKept() {
        apply(1, new CreatePool(POOL, "", PoolSettings.DEFAULTS));
        apply(
                2,
                new CreateResource(
                        DESK,
                        ResourceKind.DESKTOP,
                        new ResourceSettings("", ResourceState.ENABLED, "", List.of(POOL), "")));
        long first = 3;
        long last = first + Limits.DECISIONS;
        for (long index = first; index <= last; index++) {
            apply(index, new AssignSession(new UserName("u" + index), DESK, ClientInfo.UNKNOWN));
        }

        assertThat(broker.view().decisions()).hasSize(Limits.DECISIONS);
        assertThat(broker.view().decision(new LogPosition(first, 0))).isEmpty();
        assertThat(broker.view().decision(new LogPosition(first + 1, 0))).isPresent();
        assertThat(broker.view().decision(new LogPosition(last, 0))).isPresent();
    }

    @Test
    void reconnectsDisplaceOtherDecisionsOnlyBelowTheFourthLevel() {
        Stage stage = Stage.empty();
        stage.tell("FoundSite id=main featureLevel=3");
        stage.tell("CreatePool id=desks");
        stage.tell("RegisterHost id=h1 pool=desks agentInstance=first endpoint=h1:3389");
        stage.tell("CreateResource id=office pools=[desks]");
        reconnect(stage, "anna", Limits.DECISIONS);
        assertThat(stage.view().decisions()).hasSize(Limits.DECISIONS).noneMatch(DecisionsKeptTest::isPlacement);

        stage.tell("RaiseFeatureLevel level=4");
        reconnect(stage, "bert", Limits.DECISIONS + 1);

        List<Decision> kept = List.copyOf(stage.view().decisions());
        assertThat(kept).hasSize(Limits.DECISIONS + 1).isSortedAccordingTo(Comparator.comparing(Decision::position));
        assertThat(kept.get(0)).matches(DecisionsKeptTest::isPlacement);
        assertThat(stage.view().decision(kept.get(0).position())).contains(kept.get(0));
        assertThat(stage.view().decision(kept.get(1).position())).contains(kept.get(1));
        assertThat(Broker.restore(stage.image()).image().decisions()).isEqualTo(kept);
    }

    /** A new session, and so many reconnects. */
    private static void reconnect(Stage stage, String user, int times) {
        for (int i = 0; i <= times; i++) {
            stage.tell("AssignSession user=" + user + " resource=office");
        }
    }

    private static boolean isPlacement(Decision decision) {
        return decision.rule() == DecisionRule.PLACED;
    }

    private void apply(long index, Command command) {
        broker.apply(new CommandContext(new LogPosition(index, 0), new LogTime(index), Optional.empty()), command);
    }
}
