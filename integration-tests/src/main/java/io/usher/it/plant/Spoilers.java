package io.usher.it.plant;

import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.state.SeatCount;
import io.usher.core.state.StateImage;
import io.usher.core.state.StateImageBuilder;
import io.usher.node.replication.Freshness;
import java.util.Optional;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/** Changes an argument or the result of a method. The code of these methods is copied into the changed one. */
// The copied code assigns the result, which the surrounding code returns.
@SuppressWarnings("UnusedVariable")
final class Spoilers {

    private Spoilers() {}

    /** Returns an image of the state without any remembered answers. */
    static final class WithoutAnswers {
        private WithoutAnswers() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) StateImage image) {
            image = new StateImageBuilder(image).withoutAnswers().build();
        }
    }

    /** Discards the found value. */
    static final class NothingFound {
        private NothingFound() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) Optional<?> found) {
            found = Optional.empty();
        }
    }

    /** Pretends that reports cover every session. */
    static final class NothingInFlight {
        private NothingInFlight() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) SeatCount count) {
            count = new SeatCount(count.taken(), count.pending(), 0, count.prelaunched());
        }
    }

    /** Counts one session too few. */
    static final class OneSeatTooFew {
        private OneSeatTooFew() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) SeatCount count) {
            count = new SeatCount(
                    Math.max(0, count.taken() - 1), count.pending(), count.inFlight(), count.prelaunched());
        }
    }

    /** Accepts an old ticket. */
    static final class StaleFenceAccepted {
        private StaleFenceAccepted() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) Optional<Refusal> refusal) {
            if (refusal.isPresent() && refusal.get().reason() == RefusalReason.STALE_FENCE) {
                refusal = Optional.empty();
            }
        }
    }

    /** Makes every read a stale one. */
    static final class AnythingGoes {
        private AnythingGoes() {}

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) Freshness freshness) {
            freshness = Freshness.STALE;
        }
    }

    /** Marks what was just written as synced. */
    static final class SeemsSynced {
        private SeemsSynced() {}

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue(value = "forced", readOnly = false) boolean forced) {
            forced = true;
        }
    }

    /** Replaces the vote with none. */
    static final class WithoutVote {
        private WithoutVote() {}

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue(value = "votedFor", readOnly = false) @Nullable RaftPeerId votedFor) {
            votedFor = null;
        }
    }

    /** Supports one level more. The code that inspects this method must not load that type while it is being loaded. */
    static final class OneLevelMore {
        private OneLevelMore() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object highest) {
            highest = new FeatureLevel(((FeatureLevel) highest).value() + 1);
        }
    }

    /** Returns feature level 2; without its type, for the same reason. */
    static final class LevelTwo {
        private LevelTwo() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object level) {
            level = new FeatureLevel(2);
        }
    }

    /** Makes a new folder need the level after that of this release. */
    static final class FoldersNeedMore {
        private FoldersNeedMore() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) FeatureLevel needed) {
            needed = FeatureLevel.highest();
        }
    }
}
