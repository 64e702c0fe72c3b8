package io.usher.node.replication.codec;

import io.usher.core.command.AdvanceRotation;
import io.usher.core.command.Command;
import io.usher.core.command.ConfirmRenewal;
import io.usher.core.command.ProposeAuthorities;
import io.usher.core.command.SkipRenewals;
import io.usher.core.command.StartRotation;
import io.usher.core.model.LogTime;
import io.usher.core.model.authority.NewAuthorities;
import io.usher.core.model.authority.RenewedKey;
import io.usher.core.model.authority.Rotation;
import io.usher.core.model.authority.RotationPhase;
import io.usher.core.state.table.RotationImage;
import java.util.List;
import java.util.Optional;

/** A rotation of the site's CAs, and its commands. */
final class RotationSamples {

    private static final NewAuthorities AUTHORITIES = new NewAuthorities("1a".repeat(32), "2b".repeat(32));
    private static final RenewedKey KEY = new RenewedKey("3c".repeat(32));

    static final RotationImage IMAGE = new RotationImage(
            Optional.of(new Rotation(
                    RotationPhase.CLIENTS, Optional.of(AUTHORITIES), new LogTime(7_000), new LogTime(9_000))),
            List.of(KEY));

    static final List<Command> COMMANDS = List.of(
            new StartRotation(),
            new ProposeAuthorities(AUTHORITIES),
            new AdvanceRotation(AUTHORITIES, RotationPhase.SWITCH),
            new ConfirmRenewal(KEY),
            new SkipRenewals());

    private RotationSamples() {}
}
