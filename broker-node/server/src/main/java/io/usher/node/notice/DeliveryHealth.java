package io.usher.node.notice;

import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.node.siteconfig.ConfigValues;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Remembers whether this broker's latest notification, and its latest check of the mail server, worked. Thread-safe.
 */
public final class DeliveryHealth {
    /** A broker that is no longer the primary makes no further attempt that could clear a failure. */
    static final Duration KEPT = Duration.ofMinutes(30);

    private final InstantSource clock;
    private volatile Optional<Failure> ofDelivery = Optional.empty();
    private volatile Optional<Failure> ofMailServer = Optional.empty();

    private record Failure(String problem, Instant time) {}

    public DeliveryHealth(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns a receiver that records the results of another. */
    public Receiver recording(Receiver receiver) {
        return new Receiver() {
            @Override
            public Optional<String> tell(Message message) {
                Optional<String> problem = receiver.tell(message);
                ofDelivery = failure(problem);
                if (problem.isEmpty()) {
                    ofMailServer = Optional.empty();
                }
                return problem;
            }

            @Override
            public void resolveEarly(Message problem, Message resolution) {
                receiver.resolveEarly(problem, resolution);
            }
        };
    }

    /** Logs on to the mail server without sending anything, so that it is found broken before it is needed. Blocks. */
    public void checkMailServer(ConfigValues mail) {
        ofMailServer = failure(
                mail.isEmpty()
                        ? Optional.empty()
                        : new MailDelivery(mail, Duration.ofSeconds(Receiver.SECONDS)).check());
    }

    /** Forgets the failures, because the settings have changed. */
    public void reset() {
        ofDelivery = Optional.empty();
        ofMailServer = Optional.empty();
    }

    private Optional<Failure> failure(Optional<String> problem) {
        return problem.map(text -> new Failure(text, clock.instant()));
    }

    public List<Condition> conditions() {
        return Stream.concat(ofDelivery.stream(), ofMailServer.stream())
                .filter(failure -> failure.time().plus(KEPT).isAfter(clock.instant()))
                .limit(1)
                .map(failure -> ConditionType.NOTIFICATIONS_FAILING.of(
                        new Problem("it cannot deliver notifications: " + failure.problem(), "")))
                .toList();
    }
}
