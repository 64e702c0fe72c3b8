package io.usher.node.cli.option;

import io.usher.client.CallFailedException;
import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.client.CallSettings;
import io.usher.node.config.Address;
import io.usher.node.config.option.SiteName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Which brokers are asked, how long, and over what kind of connection. */
public final class ConnectionOptions {
    /** Pause between retry rounds. Short, because a round is cheap and an election can end in half a second. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    @Option(
            names = "--server",
            paramLabel = "HOST:PORT,...",
            split = ",",
            hideParamSyntax = true,
            converter = AddressConverter.class,
            description = "Brokers to connect to, tried in order. Default: those saved by 'usher login', or else"
                    + " the broker on this machine.")
    private List<Address> servers = List.of();

    @Option(
            names = "--site",
            paramLabel = "ID",
            converter = SiteConverter.class,
            description = "Id of the site. Required if the brokers serve several sites; brokers that do not serve"
                    + " this one refuse the call. Default: the only site that they serve.")
    private Optional<String> site = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "10s",
            converter = DurationConverter.class,
            description = "Timeout for the call, including retries. Default: ${DEFAULT-VALUE}.")
    private Duration timeout = Duration.ZERO;

    @Option(names = "--tls", description = "Use TLS with the CAs of the JDK's default trust store.")
    private boolean tls;

    @Option(names = "--ca", paramLabel = "FILE", description = "Use TLS with the CA certificates in this PEM file.")
    private Optional<Path> ca = Optional.empty();

    @Option(names = "--cert", paramLabel = "FILE", description = "Client certificate chain, PEM, for mutual TLS.")
    private Optional<Path> certificate = Optional.empty();

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Private key of --cert, PEM (PKCS #8, PKCS #1 or SEC 1), unencrypted.")
    private Optional<Path> key = Optional.empty();

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "Authenticate with the OIDC bearer token in this file.")
    private Optional<Path> tokenFile = Optional.empty();

    /** Resolves the brokers and credentials to use. */
    BrokersToAsk brokers(CommandSpec spec) {
        return BrokersToAsk.find(environment(spec), servers, site, credentials());
    }

    /** Returns a failure that says where to run the command, if this one only shows that no broker runs here. */
    RuntimeException explain(CallFailedException failure, BrokersToAsk brokers) {
        boolean isAbsent = failure.details().failures().stream()
                .allMatch(one -> one.message().contains("Connection refused"));
        return isAbsent && brokers.isFallback(servers)
                ? new CommandFailedException(
                        ExitCode.UNAVAILABLE,
                        "cannot reach a site",
                        "you are not logged in, and no broker runs on this machine at "
                                + brokers.servers().get(0),
                        "run the command on a workstation after 'usher login' or as root on a broker, or specify"
                                + " brokers with --server")
                : failure;
    }

    /** Opens the API with these options. */
    BrokerClient connect(CommandSpec spec, BrokersToAsk brokers, Optional<String> requestId) {
        return connect(spec, new Asked(brokers.servers(), brokers.site()), brokers.credentials(), requestId);
    }

    /**
     * Who is asked.
     *
     * @param site id of the site; empty for the only one that they serve
     */
    public record Asked(List<Address> servers, Optional<String> site) {
        public Asked {
            servers = List.copyOf(servers);
        }
    }

    /** The same for brokers of another site. */
    BrokerClient connect(CommandSpec spec, Asked asked, Optional<String> requestId) {
        return connect(spec, asked, credentials(), requestId);
    }

    /** The brokers that the options name; empty for none. */
    public List<Address> servers() {
        return List.copyOf(servers);
    }

    /** The site that the options name. */
    public Optional<String> site() {
        return site;
    }

    /** The time limit for a call. */
    public Duration timeout() {
        return timeout;
    }

    /** What the options say of TLS and of the caller. */
    public Credentials credentials() {
        return new Credentials(tls, ca, certificate, key, tokenFile);
    }

    /** What the options say of TLS and of the caller. */
    public record Credentials(
            boolean tls, Optional<Path> ca, Optional<Path> certificate, Optional<Path> key, Optional<Path> tokenFile) {

        /** Whether they ask for TLS. */
        public boolean isSecure() {
            return tls || ca.isPresent() || certificate.isPresent();
        }
    }

    private BrokerClient connect(CommandSpec spec, Asked asked, Credentials own, Optional<String> requestId) {
        if (certificate.isPresent() != key.isPresent()) {
            throw new ParameterException(spec.commandLine(), "--cert and --key must be used together");
        }
        if (!own.isSecure()) {
            requireLoopback(spec, asked.servers());
        }
        if (timeout.isZero()) {
            throw new ParameterException(spec.commandLine(), "expected a --timeout longer than 0s");
        }
        BrokerChannels plain =
                own.isSecure() ? BrokerChannels.secure(own.ca(), own.certificate(), own.key()) : BrokerChannels.plain();
        BrokerChannels channels = asked.site().map(plain::naming).orElse(plain);
        // Without TLS all servers are on loopback.
        BrokerChannels showing =
                tokenFile.map(TokenFile::new).map(channels::showing).orElse(channels);
        return new BrokerClient(showing, new CallSettings(asked.servers(), timeout, requestId, PAUSE));
    }

    private static Map<String, String> environment(CommandSpec spec) {
        return CommandEnvironment.of(spec).environment();
    }

    /** A broker beyond loopback speaks TLS only, and tickets must not travel in clear. */
    private static void requireLoopback(CommandSpec spec, List<Address> asked) {
        for (Address server : asked) {
            if (!server.isLoopback()) {
                throw new ParameterException(
                        spec.commandLine(),
                        "the server " + server + " is not a loopback address, so it requires TLS; sign in with"
                                + " 'usher login', or give --ca FILE, or --tls for a certificate from a public"
                                + " CA");
            }
        }
    }

    /** Reads a duration with a unit. */
    public static final class DurationConverter implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String value) {
            return Conversion.of(value, io.usher.node.config.DurationText::parse);
        }
    }

    /** Reads the id of a site. */
    public static final class SiteConverter implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            return Conversion.of(value, SiteName::parse);
        }
    }

    /** Reads host:port, or the path of a broker's socket. */
    public static final class AddressConverter implements ITypeConverter<Address> {
        @Override
        public Address convert(String value) {
            return Conversion.of(value, Address::parseOrSocket);
        }
    }
}
