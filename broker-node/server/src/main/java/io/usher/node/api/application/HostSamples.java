package io.usher.node.api.application;

import io.usher.core.model.host.HostId;
import io.usher.node.api.mapping.Names;
import io.usher.proto.v1.HostSample;
import java.util.Collection;
import java.util.stream.Collectors;

/** Summarizes any number of hosts in a text of bounded length. */
final class HostSamples {
    static final int MAX_NAMES = 5;

    private HostSamples() {}

    static HostSample of(Collection<HostId> hosts) {
        return HostSample.newBuilder()
                .setCount(hosts.size())
                .addAllHosts(
                        hosts.stream().map(Names::of).sorted().limit(MAX_NAMES).toList())
                .build();
    }

    /** Returns "host a", or "7 hosts (a, b, c, d, e and 2 more)". */
    static String describe(Collection<HostId> hosts) {
        String names =
                hosts.stream().map(HostId::value).sorted().limit(MAX_NAMES).collect(Collectors.joining(", "));
        int more = hosts.size() - MAX_NAMES;
        return hosts.size() == 1
                ? "host " + names
                : hosts.size() + " hosts (" + names + (more > 0 ? " and " + more + " more)" : ")");
    }
}
