package io.usher.it.client;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;

/**
 * Address of a broker's API.
 *
 * @param broker its id, for reports
 */
public record Endpoint(String broker, String host, int port, ChannelCredentials credentials) {

    /** Reached without TLS. */
    public static final ChannelCredentials PLAIN = InsecureChannelCredentials.create();

    /** One without TLS. */
    public Endpoint(String broker, String host, int port) {
        this(broker, host, port, PLAIN);
    }

    /** A port of this machine. */
    public static Endpoint local(String broker, int port) {
        return new Endpoint(broker, "127.0.0.1", port);
    }

    /** host:port */
    public String address() {
        return host + ":" + port;
    }
}
