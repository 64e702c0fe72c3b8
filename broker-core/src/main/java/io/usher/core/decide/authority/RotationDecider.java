package io.usher.core.decide.authority;

import io.usher.core.command.AdvanceRotation;
import io.usher.core.command.Answer;
import io.usher.core.command.CommandContext;
import io.usher.core.command.ConfirmRenewal;
import io.usher.core.command.ProposeAuthorities;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.SkipRenewals;
import io.usher.core.command.StartRotation;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.CredentialChanged;
import io.usher.core.event.Event;
import io.usher.core.event.Event.JoinTokenRemoved;
import io.usher.core.event.Event.SignInRemoved;
import io.usher.core.event.RenewalConfirmed;
import io.usher.core.event.RotationChanged;
import io.usher.core.model.authority.Rotation;
import io.usher.core.model.authority.RotationPhase;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rules of the rotation of the site's CAs. The primary checks beforehand that every broker has completed a phase. */
public final class RotationDecider {

    public static final CommandTable<RotationDecider> COMMANDS = CommandTable.of(RotationDecider::new)
            .on(StartRotation.class, (decider, command) -> decider.start())
            .on(ProposeAuthorities.class, RotationDecider::propose)
            .on(AdvanceRotation.class, RotationDecider::advance)
            .on(ConfirmRenewal.class, RotationDecider::confirm)
            .on(SkipRenewals.class, (decider, command) -> decider.skip());

    private final BrokerView view;
    private final CommandContext context;

    private RotationDecider(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    /**
     * Whether a join token may be created now. A token names the CA that brokers show, so there is none while that is
     * about to change, and a new broker would lack the state of the others' files.
     */
    public static boolean allowsToken(BrokerView view, JoinPurpose purpose) {
        return view.security()
                .rotations()
                .inProgress()
                .map(rotation -> purpose != JoinPurpose.BROKER
                        && (rotation.phase() == RotationPhase.CLIENTS || rotation.phase() == RotationPhase.DROP))
                .orElse(true);
    }

    private Optional<Rotation> in(RotationPhase phase) {
        return view.security().rotations().inProgress().filter(rotation -> rotation.phase() == phase);
    }

    private static Ruling inAnotherPhase(RotationPhase expected) {
        return Ruling.refuse(RefusalReason.ROTATION_IN_OTHER_PHASE, "expected", expected);
    }

    private Ruling start() {
        return view.security().rotations().inProgress().isPresent()
                ? Ruling.refuse(RefusalReason.ROTATION_IN_PROGRESS)
                : enter(new Rotation(RotationPhase.TRUST, Optional.empty(), context.now(), context.now()));
    }

    private Ruling propose(ProposeAuthorities command) {
        return in(RotationPhase.TRUST)
                .map(now -> Ruling.done(new RotationChanged(
                        new Rotation(now.phase(), Optional.of(command.authorities()), now.started(), now.since()))))
                .orElseGet(() -> inAnotherPhase(RotationPhase.TRUST));
    }

    private Ruling advance(AdvanceRotation command) {
        Optional<Rotation> present =
                in(command.completed()).filter(now -> now.authorities().equals(Optional.of(command.authorities())));
        if (present.isEmpty()) {
            return inAnotherPhase(command.completed());
        }
        // A machine may have joined since the primary looked. It tries again.
        boolean waits = command.completed() == RotationPhase.CLIENTS && new Holders(view, context.now()).isAnyWaiting();
        return waits ? Ruling.done() : next(present.get());
    }

    private Ruling confirm(ConfirmRenewal command) {
        boolean isNew = in(RotationPhase.CLIENTS).isPresent()
                && !view.security().rotations().hasRenewed(command.key().keySha256());
        return isNew ? Ruling.done(new RenewalConfirmed(command.key())) : Ruling.done();
    }

    private Ruling skip() {
        return in(RotationPhase.CLIENTS).map(this::next).orElseGet(() -> inAnotherPhase(RotationPhase.CLIENTS));
    }

    private Ruling next(Rotation now) {
        return enter(new Rotation(now.phase().next(), now.authorities(), now.started(), context.now()));
    }

    private Ruling enter(Rotation next) {
        List<Event> events = new ArrayList<>(List.of(new RotationChanged(next)));
        if (next.phase() == RotationPhase.TRUST || next.phase() == RotationPhase.SWITCH) {
            // A thief of the old keys may have made the earlier ones, and the later ones name the old CA.
            view.security().joinTokens().forEach(token -> events.add(new JoinTokenRemoved(token.id())));
        }
        if (next.phase() == RotationPhase.CLIENTS) {
            // Only from now on does every broker refuse forged certificates.
            view.security().signIns().all().stream()
                    .filter(signIn -> !signIn.claims().certificates().isEmpty())
                    .forEach(signIn -> events.add(new SignInRemoved(signIn.id())));
        }
        if (next.phase() == RotationPhase.DROP) {
            // TLS refuses the skipped ones from now on, so they must not be listed as valid.
            String kept = next.authorities().orElseThrow().forClients();
            for (ProgramCredential skipped : new Holders(view, context.now()).waitingCredentials()) {
                events.add(CredentialChanged.to(skipped.certifiedOnlyBy(kept, context.now())));
            }
        }
        return new Ruling(new Answer.Done(), events);
    }
}
