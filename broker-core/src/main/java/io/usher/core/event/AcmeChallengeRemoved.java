package io.usher.core.event;

/** The challenge of a name has ended. */
public record AcmeChallengeRemoved(String name) implements Event.GatewayEvent {}
