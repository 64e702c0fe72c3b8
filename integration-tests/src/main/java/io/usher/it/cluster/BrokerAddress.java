package io.usher.it.cluster;

import io.grpc.ChannelCredentials;
import io.usher.it.client.Endpoint;

/**
 * The addresses of a broker.
 *
 * @param id its id
 * @param host name or address under which the brokers know it; the same in the configuration of all
 * @param ip address of the loopback interface on which it listens
 * @param api port of its API, the same on every address; the ports for Raft and for other brokers follow it
 * @param credentials with which this process calls it
 */
record BrokerAddress(String id, String host, String ip, int api, ChannelCredentials credentials) {

    /** Ports that belong to the API's: Raft, and what brokers ask each other. */
    static final int PORTS = 3;

    /** Without TLS. */
    BrokerAddress(String id, String host, String ip, int api) {
        this(id, host, ip, api, Endpoint.PLAIN);
    }

    /** Returns the address for this process, which no fault between the brokers affects. */
    Endpoint endpoint() {
        return new Endpoint(id, ip, api, credentials);
    }

    /** Returns the address in the brokers' configuration, host:port. */
    String advertised() {
        return host + ":" + api;
    }
}
