package io.usher.core.model.factor;

/** What happened to the second factors of a user. */
public enum FactorChange {
    /** The user added one. */
    ENROLLED,
    /** The user showed one. */
    USED,
    /** A code or a passkey was wrong, or had been used before. */
    REFUSED,
    /** The help desk removed all of them. */
    RESET,
    /** They went from the former name of an account to its new one. */
    RENAMED
}
