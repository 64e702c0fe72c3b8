package io.usher.core.decide.gateway;

import io.usher.core.command.Answer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateAcmeChallenge;
import io.usher.core.command.DeleteAcmeChallenge;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.AcmeChallengeCreated;
import io.usher.core.event.AcmeChallengeRemoved;
import io.usher.core.event.Event;
import io.usher.core.model.LogTime;
import io.usher.core.model.gateway.AcmeChallenge;
import io.usher.core.state.BrokerView;
import io.usher.core.state.Limits;
import io.usher.core.state.gateway.GatewayView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Rules of ACME challenges. Expired ones stay until the next one removes them, so that expiry needs no log entry. */
public final class AcmeDecider {

    public static final CommandTable<AcmeDecider> COMMANDS = CommandTable.of(AcmeDecider::new)
            .on(CreateAcmeChallenge.class, AcmeDecider::create)
            .on(DeleteAcmeChallenge.class, AcmeDecider::delete);

    /** Longer than a gateway waits for a validation. A gateway that dies holds up the others for this long. */
    private static final Duration LIFE = Duration.ofMinutes(2);

    private final GatewayView gateways;
    private final LogTime now;

    AcmeDecider(BrokerView view, CommandContext context) {
        this.gateways = view.gateways();
        this.now = context.now();
    }

    private Ruling create(CreateAcmeChallenge command) {
        if (gateways.acmeChallenge(command.name())
                .filter(present -> !present.isOver(now))
                .isPresent()) {
            return new Ruling(new Answer.Done(), List.of());
        }
        List<Event> events = new ArrayList<>();
        gateways.acmeChallenges().stream()
                .filter(old -> old.isOver(now))
                .forEach(old -> events.add(new AcmeChallengeRemoved(old.name())));
        if (gateways.acmeChallenges().size() - events.size() >= Limits.ACME_CHALLENGES) {
            return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "challenges", "bound", Limits.ACME_CHALLENGES);
        }
        events.add(new AcmeChallengeCreated(new AcmeChallenge(command.name(), command.digest(), now.plus(LIFE))));
        return new Ruling(new Answer.Done(), events);
    }

    private Ruling delete(DeleteAcmeChallenge command) {
        boolean isOwn = gateways.acmeChallenge(command.name())
                .filter(present -> present.digest().equals(command.digest()))
                .isPresent();
        return new Ruling(new Answer.Done(), isOwn ? List.of(new AcmeChallengeRemoved(command.name())) : List.of());
    }
}
