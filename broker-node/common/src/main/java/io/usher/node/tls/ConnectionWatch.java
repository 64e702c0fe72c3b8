package io.usher.node.tls;

import javax.net.ssl.SSLSession;

/** What the owner of open connections has to know about certificates that changed after the handshake. */
public interface ConnectionWatch {

    /** For connections without TLS. */
    ConnectionWatch NONE = new ConnectionWatch() {
        @Override
        public boolean isRevoked(SSLSession session) {
            return false;
        }

        @Override
        public int generation() {
            return 0;
        }
    };

    /**
     * Whether the other side showed a certificate that has been revoked since, or whose CA a rotation has replaced.
     * Cheap enough to be called for every message.
     */
    boolean isRevoked(SSLSession session);

    /**
     * Changes with each step of a CA rotation on this machine. A client then opens its connections again, so that none
     * is left with a certificate of the old CA when that is refused.
     */
    int generation();
}
