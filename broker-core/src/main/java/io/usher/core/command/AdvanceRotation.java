package io.usher.core.command;

import io.usher.core.model.authority.NewAuthorities;
import io.usher.core.model.authority.RotationPhase;

/** Says that every broker has completed a phase with these CAs. */
public record AdvanceRotation(NewAuthorities authorities, RotationPhase completed) implements Command {

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
