package io.usher.node.api.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.security.RoleTable;
import io.usher.node.api.RoleGrpc;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.server.ApiServerSettings.Tls;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.testing.SelfSigned;
import io.usher.node.wire.ConnectionThreads;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalSocketTest {

    @TempDir
    private Path directory;

    @Test
    void rootIsAnAdministratorWithoutACertificateWhereEverybodyElseNeedsOne() throws Exception {
        Path socket = directory.resolve("broker.sock");
        SelfSigned own = SelfSigned.create(directory, "broker");
        ApiServer server = start(socket, Optional.of(new Tls(own.certificate(), own.key(), Optional.empty())));
        ManagedChannel channel = ConnectionThreads.connect(socket).build();
        try (server) {
            var caller = RoleServiceGrpc.newBlockingStub(channel)
                    .getCaller(GetCallerRequest.getDefaultInstance())
                    .getCaller();

            assertThat(caller.getIdentity()).isEqualTo("local:root");
            assertThat(caller.getRolesList()).contains(Role.ROLE_ADMIN);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)))
                    .isEqualTo("rw-------");
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void theSocketThatAKilledBrokerLeftIsUsedAgain() throws Exception {
        Path socket = directory.resolve("broker.sock");
        try (ServerSocketChannel killed = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            killed.bind(UnixDomainSocketAddress.of(socket));
        }
        assertThat(socket).exists();

        start(socket).close();
    }

    @Test
    void theSocketOfAnotherProcessAndOtherFilesStay() throws Exception {
        Path served = directory.resolve("served.sock");
        Path file = Files.writeString(directory.resolve("notes"), "keep me");
        try (ServerSocketChannel other = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            other.bind(UnixDomainSocketAddress.of(served));

            assertThatThrownBy(() -> start(served))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("another process is listening on it")
                    .hasMessageContaining("api.socket");
        }
        assertThatThrownBy(() -> start(file)).hasMessageContaining("the file is not a socket");
        assertThat(file).hasContent("keep me");
        assertThatThrownBy(() -> start(directory.resolve("missing/broker.sock")))
                .hasMessageContaining("its directory does not exist");
    }

    private static ApiServer start(Path socket) throws IOException {
        return start(socket, Optional.empty());
    }

    private static ApiServer start(Path socket, Optional<Tls> tls) throws IOException {
        ApiServerSettings settings = new ApiServerSettings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), tls, Optional.of(socket), 1 << 20);
        EventFeed feed = new EventFeed(FeedLimits.DEFAULTS, Runnable::run);
        Calls calls = new Calls(
                new LocalReplicatedBroker(feed), new Headers(new BrokerId("b1"), () -> 1), ApiSettings.DEFAULTS);
        return ApiServer.start(
                settings,
                new Health(),
                new Authorization(() -> RoleTable.EMPTY, List.of()),
                List.of(new RoleGrpc(calls)));
    }
}
