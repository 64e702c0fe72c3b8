package io.usher.core.model.gateway;

import io.usher.core.model.Identifier;

/** The name of a gateway. */
public record GatewayId(String value) implements Comparable<GatewayId> {

    /** A certificate's name has 64 characters. */
    private static final int MAX_BROKER_ID = 55;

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

    /** The name in the certificate that a broker issues to the gateway on its machine. */
    public static String nameBeside(String broker) {
        return "gateway-" + broker.substring(0, Math.min(broker.length(), MAX_BROKER_ID));
    }
}
