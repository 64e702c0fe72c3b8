package io.usher.core.command;

import io.usher.core.model.AddedLater;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.RevokedHolder;
import java.util.Optional;

/**
 * Revokes every certificate that a machine or person has got until now.
 *
 * @param name as the role table has it, such as cn:h1
 * @param unit what the certificates are for, such as ou:agents, or {@link RevokedHolder#unitOfLogin}
 * @param clock of the broker that was asked: certificates that were not issued through the log are dated by a clock
 */
public record RevokeCertificates(
        String name, String unit, @AddedLater(level = 4) Optional<LogTime> clock) implements Command {

    public RevokeCertificates {
        // Has the bounds of the texts.
        var _ = new RevokedHolder(name, unit, LogTime.ZERO);
    }

    /** A revocation by log time alone. */
    public RevokeCertificates(String name, String unit) {
        this(name, unit, Optional.empty());
    }

    @Override
    public FeatureLevel needs() {
        return RevokedHolder.isUnitOfLogin(unit) ? FeatureLevel.REVOKING_REMOVALS : Command.super.needs();
    }

    @Override
    public Command asked() {
        return new RevokeCertificates(name, unit);
    }
}
