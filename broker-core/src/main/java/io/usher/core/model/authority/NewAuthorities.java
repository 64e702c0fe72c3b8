package io.usher.core.model.authority;

import io.usher.core.model.security.JoinToken;

/**
 * Names the CAs that a rotation introduces, each by the SHA-256 of its certificate in hexadecimal.
 *
 * @param forClients the CA of the API
 * @param forBrokers the CA of the traffic between brokers
 */
public record NewAuthorities(String forClients, String forBrokers) {

    public NewAuthorities {
        JoinToken.requireHash(forClients);
        JoinToken.requireHash(forBrokers);
    }
}
