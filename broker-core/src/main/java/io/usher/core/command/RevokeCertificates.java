package io.usher.core.command;

import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.RevokedHolder;

/**
 * Revokes every certificate that a machine or person has got until now.
 *
 * @param name as the role table has it, such as cn:h1
 * @param unit what the certificates are for, such as ou:agents
 */
public record RevokeCertificates(String name, String unit) implements Command {

    public RevokeCertificates {
        // Has the bounds of the texts.
        var unused = new RevokedHolder(name, unit, LogTime.ZERO);
    }

    @Override
    public FeatureLevel needs() {
        return FeatureLevel.THIRD;
    }
}
