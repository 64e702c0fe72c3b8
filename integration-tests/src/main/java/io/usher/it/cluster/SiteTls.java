package io.usher.it.cluster;

import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.usher.it.client.CallingClient;
import io.usher.it.traffic.Farm;
import io.usher.node.pki.Holder;
import io.usher.node.pki.TlsDirectory;
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleServiceGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The CA of a site of three brokers on loopback.
 *
 * @param administrator the credentials of the site's administrator
 */
public record SiteTls(LoopbackAuthority authority, ChannelCredentials administrator) {

    static final String ADMINISTRATOR = "admin";

    /** Creates the certificates in a new folder. */
    public static SiteTls create(Path folder) throws IOException {
        LoopbackAuthority authority =
                LoopbackAuthority.found(Files.createDirectories(folder), "it", List.of("b1", "b2", "b3"));
        TlsDirectory own = authority.issue(new Holder(ADMINISTRATOR, List.of(), List.of()));
        return new SiteTls(
                authority,
                TlsChannelCredentials.newBuilder()
                        .trustManager(own.authority().toFile())
                        .keyManager(
                                own.clientCertificate().toFile(),
                                own.clientKey().toFile())
                        .build());
    }

    /** Returns the certificate of an agent that simulates so many hosts, and grants it its role. */
    public TlsDirectory admitHosts(CallingClient site, String id, int count) throws IOException {
        List<String> hosts = IntStream.rangeClosed(1, count)
                .mapToObj(number -> id + "-" + number)
                .toList();
        return admit(site, new Holder("agent-" + Farm.newRequestId(), List.of(), hosts), Role.ROLE_AGENT);
    }

    /** Returns the certificate of a client, and grants it roles. */
    public TlsDirectory admit(CallingClient site, Holder client, Role... roles) throws IOException {
        for (Role role : roles) {
            GrantRoleRequest grant = GrantRoleRequest.newBuilder()
                    .setIdentity("cn:" + client.commonName())
                    .setRole(role)
                    .build();
            Farm.must(site.call(RoleServiceGrpc.getGrantRoleMethod(), grant, Duration.ofMinutes(1)));
        }
        return authority.issue(client);
    }
}
