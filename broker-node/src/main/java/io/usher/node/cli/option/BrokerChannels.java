package io.usher.node.cli.option;

import com.google.common.base.Suppliers;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.ManagedChannelRegistry;
import io.grpc.TlsChannelCredentials;
import io.usher.client.ChannelSettings;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.cli.client.ChannelSource;
import io.usher.node.config.Address;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.wire.ConnectionThreads;
import io.usher.node.wire.direct.DirectChannel;
import io.usher.node.wire.direct.OpensslTunnels;
import io.usher.node.wire.direct.PlainSockets;
import io.usher.node.wire.direct.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Connections to brokers, all of one kind: with or without TLS. */
public final class BrokerChannels implements ChannelSource {
    private final Supplier<ChannelCredentials> credentials;
    /** For small calls; empty where all go through gRPC. */
    private final Optional<? extends Transport.Factory> direct;

    private final List<ClientInterceptor> headers;

    private BrokerChannels(
            Supplier<ChannelCredentials> credentials,
            Optional<? extends Transport.Factory> direct,
            List<ClientInterceptor> headers) {
        this.credentials = credentials;
        this.direct = direct;
        this.headers = List.copyOf(headers);
    }

    /** The same, with the bearer token on every call that the file holds then. */
    BrokerChannels showing(TokenFile file) {
        return with(ChannelSettings.token(file::token));
    }

    /** The same, with the id of the site on every call. */
    BrokerChannels naming(String site) {
        return with(ChannelSettings.site(site));
    }

    private BrokerChannels with(ClientInterceptor header) {
        List<ClientInterceptor> more = new ArrayList<>(headers);
        more.add(header);
        return new BrokerChannels(credentials, direct, more);
    }

    public static BrokerChannels plain() {
        return new BrokerChannels(InsecureChannelCredentials::create, Optional.of(new PlainSockets()), List.of());
    }

    /**
     * TLS, mutual where a certificate is given.
     *
     * @throws CommandFailedException if a file cannot be read or is not what it should be
     */
    public static BrokerChannels secure(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
        ChannelCredentials credentials = read(ca, certificate, key);
        return new BrokerChannels(() -> credentials, Optional.empty(), List.of());
    }

    /** The same, through OpenSSL where that is possible. The JDK then reads the files only when a call needs it. */
    static BrokerChannels secure(ConnectionOptions.Credentials own, Map<String, String> environment) {
        Optional<OpensslTunnels> tunnels =
                own.ca().flatMap(ca -> OpensslTunnels.find(environment, ca, own.certificate(), own.key()));
        if (tunnels.isEmpty()) {
            return secure(own.ca(), own.certificate(), own.key());
        }
        return new BrokerChannels(
                Suppliers.memoize(() -> read(own.ca(), own.certificate(), own.key())), tunnels, List.of());
    }

    private static ChannelCredentials read(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
        TlsChannelCredentials.Builder builder = TlsChannelCredentials.newBuilder();
        try {
            if (ca.isPresent()) {
                builder.trustManager(ReloadedTls.trust(ca.get()));
            }
            if (certificate.isPresent() && key.isPresent()) {
                // From files gRPC would read the key with a library that takes seconds to load on a busy machine.
                builder.keyManager(ReloadedTls.key(certificate.get(), key.get()));
            }
        } catch (IOException e) {
            throw new CommandFailedException(
                    ExitCode.USAGE, "cannot use the TLS files", FileFailureText.of(e), "check --ca, --cert and --key");
        }
        return builder.build();
    }

    @Override
    public ManagedChannel open(Address server) {
        Optional<? extends Transport.Factory> transports =
                server.socket().isPresent() ? Optional.of(new PlainSockets()) : direct;
        return transports.isPresent()
                ? new DirectChannel(server, transports.get(), headers, () -> open(server, List.of()))
                : open(server, headers);
    }

    private ManagedChannel open(Address server, List<ClientInterceptor> added) {
        return ChannelSettings.build(builder(server).userAgent(DirectChannel.USER_AGENT), added);
    }

    private ManagedChannelBuilder<?> builder(Address server) {
        if (server.socket().isPresent()) {
            return ConnectionThreads.connect(server.socket().get());
        }
        try {
            return Grpc.newChannelBuilderForAddress(server.host(), server.port(), credentials.get());
        } catch (ManagedChannelRegistry.ProviderNotFoundException e) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    "cannot use the TLS files",
                    String.valueOf(e.getMessage()),
                    "check --ca, --cert and --key");
        }
    }
}
