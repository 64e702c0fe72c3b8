package io.usher.node.gateway.portal.rdp;

import io.usher.node.config.Address;
import io.usher.proto.v1.Transfer;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The host that a desktop's connection goes to.
 *
 * @param addresses of the agent's RDP listener, in order of preference; at least one
 * @param ticket admits the client at that listener
 * @param verifier checks the certificate of the session host, and its use of NLA
 * @param blocked what must not pass between the browser and the host
 * @param nla empty to offer the host only TLS
 */
public record Destination(
        List<Address> addresses,
        String ticket,
        HostVerifier verifier,
        LogonData logon,
        Set<Transfer> blocked,
        Optional<NlaLogon> nla) {
    public Destination {
        addresses = List.copyOf(addresses);
        blocked = Set.copyOf(blocked);
    }

    /** Without the ticket. */
    @Override
    public String toString() {
        return "Destination" + addresses;
    }
}
