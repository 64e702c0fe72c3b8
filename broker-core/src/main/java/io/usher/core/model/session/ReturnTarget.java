package io.usher.core.model.session;

/**
 * The one session that a request may return to.
 *
 * @param reconnect whether its windows stay as they are; the resource then need not be open
 */
public record ReturnTarget(SessionId session, boolean reconnect) {}
