package io.usher.node.portal.rdp;

import com.google.common.hash.HashCode;
import io.usher.node.config.Address;
import java.util.List;

/**
 * The host that a desktop's connection goes to.
 *
 * @param addresses of its door, in order of preference; at least one
 * @param ticket opens the door
 * @param certificate SHA-256 of the certificate that the session host has to show, as its agent has named it
 */
public record Destination(List<Address> addresses, String ticket, HashCode certificate, LogonData logon) {
    public Destination {
        addresses = List.copyOf(addresses);
    }

    /** Without the ticket. */
    @Override
    public String toString() {
        return "Destination" + addresses;
    }
}
