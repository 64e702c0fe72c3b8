package io.usher.node.oidc;

import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;

/** The secrets of one sign-in that has begun at the provider. */
record Pending(State state, Nonce nonce, CodeVerifier verifier, boolean mustAuthenticate) {
    private static final String MUST_AUTHENTICATE = ".login";

    static Pending parse(String text) throws TokenException {
        if (!text.matches("[\\w-]{43}(\\.[\\w-]{43}){2}(\\.login)?")) {
            throw new TokenException("this browser has no sign-in in progress, or it has expired", false);
        }
        String[] parts = text.split("\\.", -1);
        return new Pending(
                new State(parts[0]), new Nonce(parts[1]), new CodeVerifier(parts[2]), text.endsWith(MUST_AUTHENTICATE));
    }

    String text() {
        return state + "." + nonce + "." + verifier.getValue() + (mustAuthenticate ? MUST_AUTHENTICATE : "");
    }
}
