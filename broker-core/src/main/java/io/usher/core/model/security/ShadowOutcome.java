package io.usher.core.model.security;

/** How a user answered the help desk's request to see the session. */
public enum ShadowOutcome {
    ACCEPTED,
    DECLINED,
    UNANSWERED
}
