package io.usher.core.event;

import io.usher.core.model.gateway.GatewayId;

/** A gateway was removed from the list. */
public record GatewayRemoved(GatewayId gateway) implements Event.GatewayEvent {}
