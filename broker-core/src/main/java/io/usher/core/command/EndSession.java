package io.usher.core.command;

import io.usher.core.model.session.SessionId;

/**
 * Orders the host to end the session. A session whose host is lost ends at once; the host receives the order when it is
 * back.
 */
public record EndSession(SessionId id) implements Command {}
