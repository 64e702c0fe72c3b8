package io.usher.node.api.error;

import io.grpc.Status.Code;
import io.usher.node.api.error.ErrorTable.Row;
import java.util.Map;
import java.util.Optional;

/** Entries of the error table about gateways and their shared address. */
final class GatewayErrors {

    private GatewayErrors() {}

    /** Returns the entries by reason, without the prefix. */
    static Map<String, Row> rows() {
        return Map.of(
                "VIRTUAL_IP_IN_USE",
                new Row(
                        Code.FAILED_PRECONDITION,
                        "a machine already answers at {address}; choose an unused address outside the DHCP range",
                        Optional.empty()),
                "VIRTUAL_IP_OUTSIDE_SUBNET",
                new Row(
                        Code.FAILED_PRECONDITION,
                        "{address} is not a host address in the subnets of the running portals ({subnets}); choose"
                                + " one that is, or use a load balancer",
                        Optional.empty()),
                "GATEWAY_NOT_FOUND",
                new Row(Code.NOT_FOUND, "gateway {gateway} is not registered; list the gateways", Optional.empty()),
                "GATEWAY_IS_UP",
                new Row(
                        Code.FAILED_PRECONDITION,
                        "gateway {gateway} is up, and would register again; first run 'usher gateway leave' on it",
                        Optional.empty()));
    }
}
