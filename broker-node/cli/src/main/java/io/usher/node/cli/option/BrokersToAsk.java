package io.usher.node.cli.option;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.SavedLogin;
import io.usher.node.cli.option.ConnectionOptions.Credentials;
import io.usher.node.config.Address;
import io.usher.node.pki.Holder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The brokers that a command calls, and its credentials. In order of precedence: options and environment, the saved
 * login, and the socket of a broker on this machine, which only root and the broker's own user can open.
 *
 * @param servers in the order in which they are tried
 * @param site id of the site; empty for the only one that they serve
 * @param login the saved login that the servers come from; empty where they are given or the default
 * @param expiry when the certificate of a saved login expired, if the credentials have that one
 */
record BrokersToAsk(
        List<Address> servers,
        Optional<String> site,
        Credentials credentials,
        Optional<SavedLogin> login,
        Optional<Instant> expiry) {

    /** Where the packages have the broker listen for root. */
    private static final Path SOCKET = Path.of("/run/usher/broker.sock");

    private static final Address ON_THIS_MACHINE = new Address("127.0.0.1", 7400);

    BrokersToAsk {
        servers = List.copyOf(servers);
    }

    static BrokersToAsk find(
            Map<String, String> environment, List<Address> given, Optional<String> site, Credentials credentials) {
        Optional<SavedLogin> login = SavedLogin.find(environment, site)
                .filter(saved -> given.isEmpty() || saved.servers().containsAll(given));
        if (login.isPresent()) {
            login.get().renewCertificate();
            Credentials used = with(login.get(), credentials);
            return new BrokersToAsk(
                    given.isEmpty() ? login.get().servers() : given,
                    site.or(login.get()::site),
                    used,
                    given.isEmpty() ? login : Optional.empty(),
                    login.filter(saved -> saved.certificate().equals(used.certificate()))
                            .flatMap(SavedLogin::expiry));
        }
        if (!given.isEmpty()) {
            return new BrokersToAsk(given, site, credentials, Optional.empty(), Optional.empty());
        }
        boolean isForRoot = !credentials.isSecure() && credentials.tokenFile().isEmpty() && Files.isWritable(SOCKET);
        return new BrokersToAsk(
                List.of(isForRoot ? Address.of(SOCKET) : ON_THIS_MACHINE),
                site,
                credentials,
                Optional.empty(),
                Optional.empty());
    }

    /** Whether nothing names a site, so that the command can only try a broker on this machine. */
    boolean isFallback(List<Address> given) {
        return given.isEmpty() && login.isEmpty() && servers.equals(List.of(ON_THIS_MACHINE));
    }

    /** Refuses an expired login, of which TLS would only say that a certificate was refused. */
    void requireUnexpiredLogin() {
        if (expiry.isPresent()) {
            String user = credentials.certificate().flatMap(Holder::nameIn).orElse("NAME");
            throw new CommandFailedException(
                    ExitCode.NOT_PERMITTED,
                    "your login expired on " + LocalDate.ofInstant(expiry.get(), ZoneOffset.UTC),
                    "a login is renewed only while it is used",
                    "run 'usher login' with a new token from 'usher token create user " + user + "', which "
                            + (Files.isWritable(SOCKET)
                                    ? "you can run here after 'usher logout'"
                                    : "an administrator, or root on a broker, can run"));
        }
    }

    /** A certificate or token from the options takes precedence over the login's. */
    private static Credentials with(SavedLogin login, Credentials given) {
        boolean hasOwnIdentity =
                given.certificate().isPresent() || given.tokenFile().isPresent();
        return new Credentials(
                !login.servers().stream().allMatch(Address::isLoopback),
                given.ca().or(login::authority),
                hasOwnIdentity ? given.certificate() : login.certificate(),
                hasOwnIdentity ? given.key() : login.key(),
                given.tokenFile());
    }
}
