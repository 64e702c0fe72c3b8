package io.usher.core.model.factor;

/**
 * A factor that a broker has verified against a challenge of the sign-in.
 *
 * @param counter the time step of the first code, or the signature counter of the passkey
 */
public record NewFactor(Credential credential, long counter, String challenge) {}
