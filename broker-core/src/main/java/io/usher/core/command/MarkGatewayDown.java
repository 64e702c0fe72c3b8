package io.usher.core.command;

import io.usher.core.model.gateway.GatewayId;

/** Marks a gateway as down. Changes nothing if it has reported in time. */
public record MarkGatewayDown(GatewayId id) implements Command {

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    @Override
    public boolean isIdempotent() {
        return true;
    }
}
