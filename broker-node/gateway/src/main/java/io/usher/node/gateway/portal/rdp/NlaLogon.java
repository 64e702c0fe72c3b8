package io.usher.node.gateway.portal.rdp;

import java.util.Optional;

/**
 * What the gateway needs if a host chooses NLA.
 *
 * @param host its name or IP address; empty if that is not known
 * @param account the user's Windows account; empty to use the name that the host's agent has reported
 * @param password empty if the portal has to ask for it
 * @param entry identifies the occasion on which the user typed the password
 */
public record NlaLogon(String host, Optional<String> account, String password, String entry) {

    /** Without the password. */
    @Override
    public String toString() {
        return "NlaLogon[" + host + "]";
    }
}
