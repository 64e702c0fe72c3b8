package io.usher.core.event;

import io.usher.core.model.gateway.AcmeChallenge;

/** A name has a challenge. */
public record AcmeChallengeCreated(AcmeChallenge challenge) implements Event.GatewayEvent {}
