package io.usher.core.command;

import io.usher.core.model.host.HostId;
import io.usher.core.model.security.JoinToken;

/**
 * A clone joins the site with the token that it was created with.
 *
 * @param tokenSha256 SHA-256 of the secret that it presented, in hexadecimal
 * @param keySha256 SHA-256 of its public key, in hexadecimal
 */
public record EnrollClone(HostId host, String tokenSha256, String keySha256) implements Command {
    public EnrollClone {
        JoinToken.requireHash(tokenSha256);
        JoinToken.requireHash(keySha256);
    }

    /** A pool that resets its hosts has one for each session. */
    @Override
    public boolean isExemptFromAudit() {
        return true;
    }
}
