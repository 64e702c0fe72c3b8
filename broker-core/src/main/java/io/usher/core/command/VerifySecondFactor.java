package io.usher.core.command;

import io.usher.core.model.factor.FactorAttempt;
import io.usher.core.model.security.JoinToken;

/** Spends a code or a challenge for a sign-in, or counts a wrong one. */
public record VerifySecondFactor(String tokenSha256, FactorAttempt attempt, String clientAddress) implements Command {

    public VerifySecondFactor {
        JoinToken.requireHash(tokenSha256);
    }

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    /** The broker of a retry finds the challenge spent, or the code too old. */
    @Override
    public Command asked() {
        return new VerifySecondFactor(tokenSha256, FactorAttempt.wrong(attempt.kind()), clientAddress);
    }
}
