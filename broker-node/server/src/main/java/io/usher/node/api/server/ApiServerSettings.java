package io.usher.node.api.server;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Address, certificates and limits of the API server.
 *
 * @param listen resolved address to listen on; port 0 for any
 * @param tls certificate; without one the address must be on loopback
 * @param socket file at which root and the user of this process call without TLS and a certificate; empty for none
 * @param agentMessageBytes largest message of an agent, 64 KiB to 64 MiB
 */
public record ApiServerSettings(
        InetSocketAddress listen, Optional<Tls> tls, Optional<Path> socket, int agentMessageBytes) {

    /** Without a socket. */
    public ApiServerSettings(InetSocketAddress listen, Optional<Tls> tls, int agentMessageBytes) {
        this(listen, tls, Optional.empty(), agentMessageBytes);
    }

    /**
     * PEM files.
     *
     * @param certificate the certificate with those above it
     * @param key its private key, PEM, not encrypted
     * @param clientAuthorities CAs that issue the certificates of clients and agents; without them no client can
     *     connect
     * @param isCertificateNeeded whether a connection without a certificate is closed at once; false where tokens may
     *     authenticate callers, and where newcomers may join
     */
    public record Tls(Path certificate, Path key, Optional<Path> clientAuthorities, boolean isCertificateNeeded) {

        /** Requires a certificate from every client. */
        public Tls(Path certificate, Path key, Optional<Path> clientAuthorities) {
            this(certificate, key, clientAuthorities, true);
        }
    }

    public ApiServerSettings {
        if (agentMessageBytes < ServerLimits.CLIENT_MESSAGE_BYTES || agentMessageBytes > 64 << 20) {
            throw new IllegalArgumentException(
                    "messages of agents must be bounded by 64 KiB to 64 MiB, found " + agentMessageBytes + " bytes");
        }
    }
}
