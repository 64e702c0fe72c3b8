package io.usher.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.Reply;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.decision.LimitFinding;
import io.usher.core.model.decision.LimitKind;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.resource.Route;
import io.usher.core.model.resource.RouteKind;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.OverLimitPolicy;
import io.usher.core.model.session.SessionId;
import io.usher.core.state.answer.AnswerWindow;
import io.usher.core.state.answer.RememberedAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Whatever form answers are kept in, the window gives them back as a plain list would. */
class AnswerWindowComparisonTest {

    private static final int CAPACITY = 100;
    private static final Duration HORIZON = Duration.ofMillis(500);
    private static final int STEPS = 5_000;
    private static final int COLLIDING_PAIRS = 7;

    private final SplittableRandom chance = new SplittableRandom(4711);
    private final List<RememberedAnswer> expected = new ArrayList<>();
    private long droppedEarly;

    @Test
    void keepsWhatAPlainListKeeps() {
        AnswerWindow window = new AnswerWindow(CAPACITY, HORIZON);
        long now = 1;
        for (int step = 0; step < STEPS; step++) {
            // Quiet times empty the window, busy ones fill it.
            now += chance.nextInt(step % 1_000 < 500 ? 4 : 40);
            RememberedAnswer answer = new RememberedAnswer(
                    new RequestId("request-" + step), chance.nextLong(), new LogTime(now), reply());
            window.remember(answer);
            rememberPlainly(answer);
            if (step % 97 == 0) {
                AnswerWindow restored = new AnswerWindow(CAPACITY, HORIZON);
                restored.restore(window.image(), window.droppedEarly());
                window = restored;
            }
            assertThat(window.image()).isEqualTo(expected);
            assertThat(window.droppedEarly()).isEqualTo(droppedEarly);
            RequestId asked = new RequestId("request-" + (step - chance.nextInt(Math.min(step + 1, 2 * CAPACITY))));
            assertThat(window.find(asked))
                    .isEqualTo(expected.stream()
                            .filter(kept -> kept.request().equals(asked))
                            .findFirst());
        }
        assertThat(droppedEarly).isPositive();
    }

    @Test
    void givesAnImageThatStaysAsItWas() {
        AnswerWindow window = new AnswerWindow(2, HORIZON);
        RememberedAnswer first = new RememberedAnswer(new RequestId("a"), 1, new LogTime(1), granted());
        RememberedAnswer second = new RememberedAnswer(new RequestId("b"), 2, new LogTime(1), granted());
        window.remember(first);
        window.remember(second);
        List<RememberedAnswer> image = window.image();
        window.remember(new RememberedAnswer(new RequestId("c"), 3, new LogTime(10_000), granted()));
        assertThat(image).containsExactly(first, second);
    }

    @Test
    void keepsMoreGrantsThanOneBlockHolds() {
        AnswerWindow window = new AnswerWindow(STEPS, HORIZON);
        List<RememberedAnswer> image = List.of();
        for (int i = 0; i < STEPS; i++) {
            RememberedAnswer answer = new RememberedAnswer(new RequestId("r" + i), i, new LogTime(1), granted());
            window.remember(answer);
            expected.add(answer);
            image = i == STEPS / 2 ? window.image() : image;
        }
        assertThat(window.image()).isEqualTo(expected);
        assertThat(image).isEqualTo(expected.subList(0, image.size()));
        for (RememberedAnswer answer : expected) {
            assertThat(window.find(answer.request())).contains(answer);
        }
    }

    @Test
    void findsRequestsWhoseIdsWereMadeToCollide() {
        int count = 1 << COLLIDING_PAIRS;
        AnswerWindow window = new AnswerWindow(count, HORIZON);
        for (int i = 0; i < 2 * count; i++) {
            window.remember(new RememberedAnswer(colliding(i, count), i, new LogTime(1), granted()));
        }
        for (int i = 0; i < 2 * count; i++) {
            assertThat(window.find(colliding(i, count)).map(RememberedAnswer::payload))
                    .isEqualTo(i < count ? Optional.empty() : Optional.of((long) i));
        }
    }

    /** "Aa" and "BB" have the same hash, and so has everything that is made of them. */
    private static RequestId colliding(int number, int count) {
        StringBuilder id = new StringBuilder(number < count ? "AaBB" : "BBAa");
        for (int bit = 0; bit < COLLIDING_PAIRS; bit++) {
            id.append((number >> bit & 1) == 0 ? "Aa" : "BB");
        }
        return new RequestId(id.toString());
    }

    private void rememberPlainly(RememberedAnswer answer) {
        expected.removeIf(kept -> answer.answered().isAfter(kept.answered().plus(HORIZON)));
        if (expected.size() == CAPACITY) {
            expected.remove(0);
            droppedEarly++;
        }
        expected.add(answer);
    }

    private Reply reply() {
        return switch (chance.nextInt(6)) {
            case 0 -> new Answer.Done();
            case 1 -> Refusal.of(RefusalReason.NO_SEAT, "resource", "desktop");
            default -> granted();
        };
    }

    private Answer.Granted granted() {
        return new Answer.Granted(
                new SessionId(position()),
                new UserName(oneOf(List.of("anna", "DOMAIN\\bo b", "Žofie-\uD83D\uDE00", "x".repeat(256)))),
                new HostId("h" + chance.nextInt(10)),
                "host:" + (1 + chance.nextInt(65_535)),
                new HostIncarnation(position()),
                new Fence(position()),
                new LogTime(chance.nextLong(Long.MAX_VALUE)),
                oneOf(List.of(DecisionRule.values())),
                oneOf(List.of(
                        List.of(),
                        List.of(new LimitFinding(LimitKind.USER_IN_POOL, 1, 2, OverLimitPolicy.WARN_USER_AND_START)),
                        List.of(
                                new LimitFinding(LimitKind.USER_IN_POOL, 1, 2, OverLimitPolicy.WARN_USER_AND_START),
                                new LimitFinding(
                                        LimitKind.USERS_OF_RESOURCE, 3, 4, OverLimitPolicy.WARN_USER_AND_START)))),
                oneOf(List.of(
                        List.of(), List.of(new Route(RouteKind.GATEWAY, "gate:443"), new Route(RouteKind.DIRECT, "")))),
                chance.nextBoolean());
    }

    private LogPosition position() {
        return new LogPosition(chance.nextLong(Long.MAX_VALUE), chance.nextInt(Integer.MAX_VALUE));
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(chance.nextInt(choices.size()));
    }
}
