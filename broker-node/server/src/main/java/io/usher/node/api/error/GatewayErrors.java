package io.usher.node.api.error;

import io.grpc.Status.Code;
import io.usher.node.api.error.ErrorTable.Row;
import java.util.Map;
import java.util.Optional;

/** Entries of the error table about the list of gateways. */
final class GatewayErrors {

    private GatewayErrors() {}

    /** Returns the entries by reason, without the prefix. */
    static Map<String, Row> rows() {
        return Map.of(
                "GATEWAY_NOT_FOUND",
                new Row(Code.NOT_FOUND, "gateway {gateway} is not registered; list the gateways", Optional.empty()),
                "GATEWAY_IS_UP",
                new Row(
                        Code.FAILED_PRECONDITION,
                        "gateway {gateway} is up, and would register again; first run 'usher gateway leave' on it",
                        Optional.empty()));
    }
}
