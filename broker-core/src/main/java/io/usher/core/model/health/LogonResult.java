package io.usher.core.model.health;

import io.usher.core.model.session.SessionId;

/** The outcome of a logon to a session, as the agent of its host saw it. */
public record LogonResult(SessionId session, LogonOutcome outcome) {}
