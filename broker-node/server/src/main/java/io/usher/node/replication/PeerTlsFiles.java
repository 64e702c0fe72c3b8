package io.usher.node.replication;

import java.nio.file.Path;

/**
 * Certificates for mutual TLS, all in PEM.
 *
 * @param certificateChain this broker's certificate and the ones above it
 * @param privateKey key of the certificate, not encrypted
 * @param trusted CAs whose certificates the other brokers must show; a CA of its own for brokers
 */
public record PeerTlsFiles(Path certificateChain, Path privateKey, Path trusted) {}
