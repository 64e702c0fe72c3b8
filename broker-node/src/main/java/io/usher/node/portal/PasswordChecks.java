package io.usher.node.portal;

import io.usher.node.directory.Directory;
import io.usher.node.directory.DirectoryException;
import io.usher.node.gateway.BrokerCalls;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has a password checked by the directory, and else by a host. Thread-safe. */
final class PasswordChecks {
    private static final Logger LOG = LoggerFactory.getLogger(PasswordChecks.class);

    /**
     * PAM answers a wrong password after seconds, and a call that is repeated would count twice against the account.
     */
    private static final Duration HOST_CHECK = Duration.ofSeconds(45);

    private final Optional<Directory> directory;
    private final Optional<BrokerCalls> hosts;

    /** @param hosts the way to the hosts; empty if their accounts do not count */
    PasswordChecks(Optional<Directory> directory, Optional<BrokerCalls> hosts) {
        this.directory = directory;
        this.hosts = hosts.map(brokers -> brokers.within(HOST_CHECK));
    }

    boolean areOffered() {
        return directory.isPresent() || hosts.isPresent();
    }

    /** Returns the person; empty for a wrong name or password. */
    Future<Optional<SignIn.Builder>> check(Exchange exchange, String user, String password) {
        Future<Optional<SignIn.Builder>> inDirectory = directory.isEmpty()
                ? Future.succeededFuture(Optional.empty())
                : exchange.context().vertx().executeBlocking(() -> inDirectory(user, password), false);
        return inDirectory.compose(person -> person.isPresent() || hosts.isEmpty()
                ? Future.succeededFuture(person)
                : atHost(exchange, user, password));
    }

    private Optional<SignIn.Builder> inDirectory(String user, String password) {
        try {
            return directory
                    .orElseThrow()
                    .check(user, password)
                    .map(person -> SignIn.newBuilder()
                            .setUser(person.name())
                            .addAllGroups(person.groups())
                            .setMethod(SignIn.Method.METHOD_DIRECTORY));
        } catch (DirectoryException e) {
            LOG.warn("the directory did not check a password: {}", e.getMessage());
            throw new PortalException(503, "directory_failed", "the directory failed; the gateway's log says why");
        }
    }

    private Future<Optional<SignIn.Builder>> atHost(Exchange exchange, String user, String password) {
        CheckPasswordRequest request = CheckPasswordRequest.newBuilder()
                .setUser(user)
                .setPassword(password)
                .build();
        return exchange.after(hosts.orElseThrow().call(LogonServiceGrpc.getCheckPasswordMethod(), request))
                .map(verdict -> Optional.of(SignIn.newBuilder()
                                .setUser(verdict.getAccount())
                                .addAllGroups(verdict.getGroupsList())
                                .setMethod(SignIn.Method.METHOD_HOST_ACCOUNT))
                        .filter(person -> verdict.getAccepted()));
    }
}
