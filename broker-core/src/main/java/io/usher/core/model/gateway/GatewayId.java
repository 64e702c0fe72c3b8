package io.usher.core.model.gateway;

import io.usher.core.model.Identifier;

/** The name of a gateway. */
public record GatewayId(String value) implements Comparable<GatewayId> {

    public GatewayId {
        Identifier.require("gateway name", value);
    }

    @Override
    public int compareTo(GatewayId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
