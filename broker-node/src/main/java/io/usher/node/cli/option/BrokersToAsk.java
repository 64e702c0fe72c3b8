package io.usher.node.cli.option;

import io.usher.node.cli.client.SavedLogin;
import io.usher.node.cli.option.ConnectionOptions.Credentials;
import io.usher.node.config.Address;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The brokers that a command calls, and as whom: what options and environment say, then the login of this user, then
 * the socket of a broker on this machine, which only root and the broker's own user can open.
 *
 * @param servers in the order in which they are tried
 * @param site id of the site; empty for the only one that they serve
 * @param login that the servers are of; empty where they are given or the default
 */
record BrokersToAsk(List<Address> servers, Optional<String> site, Credentials credentials, Optional<SavedLogin> login) {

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
            return new BrokersToAsk(
                    given.isEmpty() ? login.get().servers() : given,
                    site.or(login.get()::site),
                    with(login.get(), credentials),
                    given.isEmpty() ? login : Optional.empty());
        }
        if (!given.isEmpty()) {
            return new BrokersToAsk(given, site, credentials, Optional.empty());
        }
        boolean isForRoot = !credentials.isSecure() && credentials.tokenFile().isEmpty() && Files.isWritable(SOCKET);
        return new BrokersToAsk(
                List.of(isForRoot ? Address.of(SOCKET) : ON_THIS_MACHINE), site, credentials, Optional.empty());
    }

    /** A certificate or token of the options counts before that of the login. */
    private static Credentials with(SavedLogin login, Credentials given) {
        boolean isSomebody =
                given.certificate().isPresent() || given.tokenFile().isPresent();
        return new Credentials(
                !login.servers().stream().allMatch(Address::isLoopback),
                given.ca().or(login::authority),
                isSomebody ? given.certificate() : login.certificate(),
                isSomebody ? given.key() : login.key(),
                given.tokenFile());
    }
}
