package io.usher.core.command;

import io.usher.core.model.session.SessionId;

/** Orders the host to disconnect the client; the session keeps running. Only an ACTIVE session can be disconnected. */
public record DisconnectSession(SessionId id) implements Command {}
