package io.usher.core.command;

import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.gateway.GatewayProfile;

/** A gateway reports that it is running, or that it is shutting down. */
public record RegisterGateway(GatewayId id, GatewayProfile profile, boolean stopping) implements Command {

    @Override
    public boolean isExemptFromAudit() {
        return true;
    }

    @Override
    public boolean isIdempotent() {
        return true;
    }
}
