package io.usher.core.model.security;

import io.usher.core.model.Identifier;

/**
 * Where a person signed in, or tried to.
 *
 * @param clientAddress the IP address of the person's device; empty if it is not known
 * @param gateway the authenticated name of the gateway; empty if the person called a broker directly
 */
public record SignInSource(String clientAddress, String gateway) {

    private static final int MAX_ADDRESS = 64;

    public SignInSource {
        Identifier.requireText("client address", clientAddress, MAX_ADDRESS);
        Identifier.requireText("gateway", gateway, Origin.MAX_IDENTITY);
    }
}
