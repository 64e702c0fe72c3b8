package io.usher.node.cli.report;

import io.usher.proto.v1.AccessFilter;
import picocli.CommandLine.Option;

/** Whose events, and whether with names. */
final class SubjectOptions {
    @Option(names = "--user", paramLabel = "USER", description = "Only events of this user.")
    private String user = "";

    @Option(names = "--resource", paramLabel = "RESOURCE", description = "Only events of this resource.")
    private String resource = "";

    @Option(names = "--host", paramLabel = "HOST", description = "Only events of this host.")
    private String host = "";

    @Option(
            names = "--address",
            paramLabel = "NETWORK",
            description = "Only events from this address or network, such as 192.0.2.0/24.")
    private String address = "";

    @Option(names = "--without-names", description = "Leave out users, client addresses, client names and sessions.")
    private boolean withoutNames;

    AccessFilter.Builder filter() {
        return AccessFilter.newBuilder()
                .setUser(user)
                .setResource(name("resources/", resource))
                .setHost(name("hosts/", host))
                .setClientAddress(address);
    }

    private static String name(String collection, String id) {
        return id.isEmpty() || id.startsWith(collection) ? id : collection + id;
    }

    boolean withoutNames() {
        return withoutNames;
    }
}
