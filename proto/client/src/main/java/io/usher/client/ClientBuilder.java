package io.usher.client;

import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The settings of a client. Brokers on non-loopback addresses need TLS. */
public final class ClientBuilder {
    private static final String HOST_AND_PORT = "([\\w.-]+|\\[[\\w:.%]+]):\\d{1,5}";
    private static final String LOOPBACK = "(([\\w-]+\\.)*localhost|127(\\.\\d{1,3}){3}|\\[::1]):\\d+";

    private final List<String> brokers;
    private final List<ClientInterceptor> headers = new ArrayList<>();
    private Optional<ChannelCredentials> credentials = Optional.empty();
    private Optional<Function<String, ManagedChannel>> channels = Optional.empty();
    private Duration timeout = Duration.ofSeconds(10);
    /** Trying all brokers is cheap, and the shortest election takes about half a second. */
    private Duration pause = Duration.ofMillis(100);

    private boolean untilTimeout;
    private Optional<Predicate<String>> discoverable = Optional.empty();

    ClientBuilder(List<String> brokers) {
        if (brokers.isEmpty()) {
            throw new IllegalArgumentException("expected at least one broker, found none");
        }
        this.brokers = brokers.stream().distinct().toList();
    }

    /** Uses TLS and trusts the CAs in this PEM file. For callers with a {@link #token}. */
    public ClientBuilder tls(Path authorities) throws IOException {
        return credentials(trusting(authorities).build());
    }

    /** Uses mutual TLS. The files are PEM, the key unencrypted PKCS #8; they are read once, now. */
    public ClientBuilder tls(Path authorities, Path certificate, Path key) throws IOException {
        return credentials(trusting(authorities)
                .keyManager(certificate.toFile(), key.toFile())
                .build());
    }

    /** Uses any credentials of gRPC, for example with a key manager that reloads its files. */
    public ClientBuilder credentials(ChannelCredentials credentials) {
        this.credentials = Optional.of(credentials);
        return this;
    }

    /** Sends a bearer token. The supplier is asked at every attempt, so it can renew the token. */
    public ClientBuilder token(Supplier<String> token) {
        headers.add(ChannelSettings.token(token));
        return this;
    }

    /** Names the site; required if the brokers serve several. */
    public ClientBuilder site(String id) {
        headers.add(ChannelSettings.site(id));
        return this;
    }

    /** Sets the time limit for a call with all its attempts; 10 s by default. */
    public ClientBuilder timeout(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("expected a positive timeout, found " + timeout);
        }
        this.timeout = timeout;
        return this;
    }

    /** Sets the pause between two rounds through the brokers; 100 ms by default. */
    public ClientBuilder pause(Duration pause) {
        this.pause = pause;
        return this;
    }

    /**
     * Uses the whole timeout of a call, as suits a server whose users wait. Calls are then also retried while no broker
     * can be reached, after {@code OVERLOADED}, and once on each broker after {@code UNAUTHENTICATED}, in case the
     * credentials have just been renewed. By default these fail at once. Watches are not affected.
     */
    public ClientBuilder retryUntilTimeout() {
        this.untilTimeout = true;
        return this;
    }

    /**
     * Also uses the brokers that the site lists, after the given ones. The client asks for them in the background when
     * a broker has served it, at most once a minute.
     */
    public ClientBuilder discoverBrokers() {
        return discoverBrokers(any -> true);
    }

    /** The same, but uses only the listed addresses that meet a condition. */
    public ClientBuilder discoverBrokers(Predicate<String> usable) {
        this.discoverable = Optional.of(usable);
        return this;
    }

    /**
     * Opens the channel to each broker with this function, which is then responsible for TLS, token and site: see
     * {@link ChannelSettings}. The client shuts the channels down.
     */
    public ClientBuilder channels(Function<String, ManagedChannel> channels) {
        this.channels = Optional.of(channels);
        return this;
    }

    /**
     * Makes the client, which connects at its first call.
     *
     * @throws IllegalArgumentException if an address is malformed, or beyond loopback without TLS
     */
    public SiteClient build() {
        if (channels.isPresent() && (credentials.isPresent() || !headers.isEmpty())) {
            throw new IllegalArgumentException(
                    "TLS, token and site do not apply to custom channels; set them on those channels");
        }
        return new SiteClient(new BrokerRotation(
                new BrokerList(brokers, List.of(), usableAddresses()),
                discoverable.isPresent(),
                channels.orElseGet(this::defaultChannels),
                new RetryPolicy(timeout, pause, untilTimeout)));
    }

    /** Discovered addresses follow the same rules as given ones: no token leaves the machine without TLS. */
    private Predicate<String> usableAddresses() {
        Predicate<String> usable = discoverable.orElse(any -> false);
        String allowed = credentials.isPresent() ? HOST_AND_PORT : LOOPBACK;
        return channels.isPresent() ? usable : usable.and(broker -> broker.matches(allowed));
    }

    private Function<String, ManagedChannel> defaultChannels() {
        for (String broker : brokers) {
            if (!broker.matches(HOST_AND_PORT)) {
                throw new IllegalArgumentException(
                        "expected host:port, such as m1.example:7400 or [::1]:7400, found '" + broker + "'");
            }
            if (credentials.isEmpty() && !broker.matches(LOOPBACK)) {
                throw new IllegalArgumentException(
                        broker + " is not a loopback address and requires TLS; call tls(...) before build()");
            }
        }
        ChannelCredentials chosen = credentials.orElseGet(InsecureChannelCredentials::create);
        List<ClientInterceptor> all = List.copyOf(headers);
        return broker -> ChannelSettings.build(Grpc.newChannelBuilder(broker, chosen), all);
    }

    private static TlsChannelCredentials.Builder trusting(Path authorities) throws IOException {
        return TlsChannelCredentials.newBuilder().trustManager(authorities.toFile());
    }
}
