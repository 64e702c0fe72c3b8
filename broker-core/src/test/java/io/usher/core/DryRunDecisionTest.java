package io.usher.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer.PoolAnswer;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreatePool;
import io.usher.core.command.DeletePool;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.Reply;
import io.usher.core.command.UpdatePool;
import io.usher.core.history.HistoryGenerator;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.state.digest.StateDigest;
import io.usher.core.transcript.Step;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What a command would be answered is what it is answered then, and asking changes nothing. */
class DryRunDecisionTest {

    private static final PoolId POOL = new PoolId("office");

    private final Broker broker = Broker.empty();

    @Test
    void tellsTheVeryAnswerOfEveryCommandAndWritesNothing() {
        Set<RefusalReason> refused = EnumSet.noneOf(RefusalReason.class);
        LongStream.rangeClosed(1, 4).forEach(seed -> {
            HistoryGenerator generator = new HistoryGenerator(seed);
            Broker asked = Broker.empty();
            Broker neverAsked = Broker.empty();
            for (int i = 0; i < 400; i++) {
                Step step = generator.next(asked.view());
                CommandContext context = new CommandContext(step.position(), step.proposed(), step.request());
                Reply dryRun = DryRun.of(asked.view(), context, step.command());
                assertThat(dryRun).as("%s", step).isEqualTo(step.applyTo(asked).reply());
                step.applyTo(neverAsked);
                if (dryRun instanceof Refusal refusal) {
                    refused.add(refusal.reason());
                }
            }
            assertThat(StateDigest.of(asked.image())).isEqualTo(StateDigest.of(neverAsked.image()));
        });
        assertThat(refused).contains(RefusalReason.REQUEST_ID_REUSED).hasSizeGreaterThan(20);
    }

    @Test
    void anEtagOfARehearsalNeverMatches() {
        tell(1, new CreatePool(POOL, "first", PoolSettings.DEFAULTS));
        UpdatePool update = new UpdatePool(POOL, Optional.empty(), "second", PoolSettings.DEFAULTS);
        LogPosition untaken = broker.view().applied().untaken();

        Reply dryRun = DryRun.of(broker.view(), new CommandContext(untaken, LogTime.ZERO, request()), update);

        assertThat(((PoolAnswer) dryRun).pool().changed()).isEqualTo(untaken);
        assertThat(untaken).isGreaterThan(broker.view().applied()).isLessThan(new LogPosition(2, 0));
        tell(2, update);
        assertThat(tell(3, new UpdatePool(POOL, Optional.of(untaken), "third", PoolSettings.DEFAULTS)))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.reason()).isEqualTo(RefusalReason.ETAG_MISMATCH));
    }

    @Test
    void worksBeforeTheFirstCommand() {
        CommandContext first = new CommandContext(LogPosition.NONE.untaken(), LogTime.ZERO, request());

        assertThat(DryRun.of(broker.view(), first, new DeletePool(POOL))).isInstanceOf(Refusal.class);
    }

    private Reply tell(long index, Command command) {
        return broker.apply(new CommandContext(new LogPosition(index, 0), LogTime.ZERO, Optional.empty()), command)
                .reply();
    }

    private static Optional<RequestId> request() {
        return Optional.of(new RequestId("r1"));
    }
}
