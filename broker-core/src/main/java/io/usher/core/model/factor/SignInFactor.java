package io.usher.core.model.factor;

import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import java.util.Optional;

/**
 * How far a sign-in is with its second factor. It ends with the sign-in.
 *
 * @param challenge what the next answer has to be about: random bytes for a passkey, or a sealed secret that is being
 *     enrolled; empty once it is spent
 */
public record SignInFactor(LogPosition signIn, String challenge, LogTime challengeEnds, Optional<FactorProof> proof) {

    /** A sign-in without an open challenge. */
    public static SignInFactor of(LogPosition signIn, Optional<FactorProof> proof) {
        return new SignInFactor(signIn, "", new LogTime(0), proof);
    }

    /** Whether this challenge may still be answered. */
    public boolean awaits(String answered, LogTime now) {
        return challenge.equals(answered) && challengeEnds.isAfter(now);
    }
}
