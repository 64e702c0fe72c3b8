package io.usher.core.history;

import io.usher.core.command.AdvanceRotation;
import io.usher.core.command.Command;
import io.usher.core.command.ConfirmRenewal;
import io.usher.core.command.ProposeAuthorities;
import io.usher.core.command.SkipRenewals;
import io.usher.core.command.StartRotation;
import io.usher.core.model.authority.NewAuthorities;
import io.usher.core.model.authority.RenewedKey;
import io.usher.core.model.authority.Rotation;
import io.usher.core.model.authority.RotationPhase;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;

/** Rotations of the site's CAs: mostly the next step, sometimes any. */
final class RotationCommands {

    private static final List<String> HASHES = List.of("a".repeat(64), "b".repeat(64));

    private final Chance chance;

    RotationCommands(Chance chance) {
        this.chance = chance;
    }

    Command next(BrokerView view) {
        Optional<Rotation> present = view.security().rotations().inProgress();
        if (chance.percent(10)) {
            return chance.oneOf(List.of(
                    new StartRotation(),
                    new ProposeAuthorities(authorities()),
                    new AdvanceRotation(authorities(), chance.oneOf(List.of(RotationPhase.values()))),
                    confirmation(),
                    new SkipRenewals()));
        }
        return present.map(this::step).orElseGet(StartRotation::new);
    }

    private Command step(Rotation rotation) {
        if (rotation.authorities().isEmpty()) {
            return new ProposeAuthorities(authorities());
        }
        Command advance = new AdvanceRotation(rotation.authorities().get(), rotation.phase());
        return rotation.phase() == RotationPhase.CLIENTS
                ? chance.oneOf(List.of(advance, confirmation(), new SkipRenewals()))
                : advance;
    }

    private Command confirmation() {
        return new ConfirmRenewal(new RenewedKey(chance.oneOf(HASHES)));
    }

    private NewAuthorities authorities() {
        return new NewAuthorities(chance.oneOf(HASHES), chance.oneOf(HASHES));
    }
}
