package io.usher.core.event;

import io.usher.core.model.gateway.Gateway;

/** A gateway has reported itself, or was marked as down. */
public record GatewayChanged(Gateway gateway) implements Event.GatewayEvent {}
