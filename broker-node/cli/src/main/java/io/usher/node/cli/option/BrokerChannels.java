package io.usher.node.cli.option;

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
import io.usher.node.tls.ConnectionWatch;
import io.usher.node.tls.ReloadedTls;
import io.usher.node.tls.ReloadedTrust;
import io.usher.node.wire.ConnectionThreads;
import io.usher.node.wire.WatchedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Connections to brokers, all of one kind: with or without TLS. */
public final class BrokerChannels implements ChannelSource {
    private static final String USER_AGENT = "usher-cli";

    private final ChannelCredentials credentials;
    private final List<ClientInterceptor> headers;
    private final ConnectionWatch certificates;

    private BrokerChannels(
            ChannelCredentials credentials, List<ClientInterceptor> headers, ConnectionWatch certificates) {
        this.certificates = certificates;
        this.credentials = credentials;
        this.headers = List.copyOf(headers);
    }

    /** The same, with the bearer token on every call that the file holds then. */
    BrokerChannels showing(TokenFile file) {
        return with(ChannelSettings.token(file::token));
    }

    /** The same, with the id of the site on every call. */
    public BrokerChannels naming(String site) {
        return with(ChannelSettings.site(site));
    }

    private BrokerChannels with(ClientInterceptor header) {
        List<ClientInterceptor> more = new ArrayList<>(headers);
        more.add(header);
        return new BrokerChannels(credentials, more, certificates);
    }

    public static BrokerChannels plain() {
        return new BrokerChannels(InsecureChannelCredentials.create(), List.of(), ConnectionWatch.NONE);
    }

    /**
     * TLS, mutual where a certificate is given.
     *
     * @throws CommandFailedException if a file cannot be read or is not what it should be
     */
    public static BrokerChannels secure(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
        TlsChannelCredentials.Builder builder = TlsChannelCredentials.newBuilder();
        Optional<ReloadedTrust> trust = Optional.empty();
        try {
            if (ca.isPresent()) {
                trust = Optional.of(ReloadedTls.trust(ca.get()));
                builder.trustManager(trust.get());
            }
            if (certificate.isPresent() && key.isPresent()) {
                // From files gRPC would read the key with a library that takes seconds to load on a busy machine.
                builder.keyManager(
                        trust.isPresent()
                                ? ReloadedTls.key(certificate.get(), key.get(), trust.get())
                                : ReloadedTls.key(certificate.get(), key.get()));
            }
        } catch (IOException e) {
            throw new CommandFailedException(
                    ExitCode.USAGE, "cannot use the TLS files", FileFailureText.of(e), "check --ca, --cert and --key");
        }
        return new BrokerChannels(builder.build(), List.of(), trust.isPresent() ? trust.get() : ConnectionWatch.NONE);
    }

    @Override
    public ManagedChannel open(Address server) {
        return WatchedChannel.builtBy(
                watch -> ChannelSettings.build(
                        builder(server).userAgent(USER_AGENT).intercept(watch), headers),
                certificates);
    }

    private ManagedChannelBuilder<?> builder(Address server) {
        if (server.socket().isPresent()) {
            return ConnectionThreads.connect(server.socket().get());
        }
        try {
            return Grpc.newChannelBuilderForAddress(server.host(), server.port(), credentials);
        } catch (ManagedChannelRegistry.ProviderNotFoundException e) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    "cannot use the TLS files",
                    String.valueOf(e.getMessage()),
                    "check --ca, --cert and --key");
        }
    }
}
