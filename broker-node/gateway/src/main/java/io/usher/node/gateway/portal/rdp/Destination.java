package io.usher.node.gateway.portal.rdp;

import io.usher.node.config.Address;
import java.util.List;
import java.util.Optional;

/**
 * The host that a desktop's connection goes to.
 *
 * @param addresses of the agent's RDP listener, in order of preference; at least one
 * @param ticket admits the client at that listener
 * @param verifier checks the certificate of the session host, and its use of NLA
 * @param nla empty to offer the host only TLS
 */
public record Destination(
        List<Address> addresses,
        String ticket,
        HostVerifier verifier,
        LogonData logon,
        ChannelRules rules,
        Optional<NlaLogon> nla) {
    public Destination {
        addresses = List.copyOf(addresses);
    }

    /** Without the ticket. */
    @Override
    public String toString() {
        return "Destination" + addresses;
    }
}
