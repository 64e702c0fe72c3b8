package io.usher.node.api.error;

import io.grpc.Status.Code;
import io.usher.node.api.error.ErrorTable.Row;
import java.util.Map;
import java.util.Optional;

/** Entries of the error table about the machines of hosts. */
final class PowerErrors {

    private PowerErrors() {}

    /** Returns the entries by reason, without the prefix. */
    static Map<String, Row> rows() {
        return Map.of(
                "HOST_HAS_NO_MACHINE",
                conflict("host {host} has no machine; set one with 'usher host update {host} --machine DRIVER:ID'"),
                "HOST_IN_USE",
                conflict("host {host} is in use: {use}; drain it and wait until it is empty"),
                "HOST_POWER_BUSY",
                conflict("the machine of host {host} is being stopped or reset; try again when that is over"),
                "HOST_FROM_TEMPLATE",
                conflict("host {host} is created from the template of its pool; {advice}"),
                "MACHINE_IN_USE",
                conflict("machine {machine} belongs to host {host}; remove it from that host first"),
                "MACHINE_IS_TEMPLATE",
                conflict("machine {machine} is a template of pool {pool}, and starting it would corrupt its clones;"
                        + " give the host a copy of it"),
                "MACHINE_FAILED",
                conflict("the machine of host {host} did not start: {reason}; fix the cause and try again"),
                "STALE_POWER_ORDER",
                conflict("the power state of host {host} has changed meanwhile; read the host again"));
    }

    private static Row conflict(String message) {
        return new Row(Code.FAILED_PRECONDITION, message, Optional.empty());
    }
}
