package io.usher.core.command;

import io.usher.core.model.gateway.GatewayId;

/** Removes a gateway that is not up from the list, and revokes its certificates. */
public record RemoveGateway(GatewayId id) implements Command {}
