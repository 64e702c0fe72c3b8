package io.usher.node.gateway.portal;

import io.usher.client.SiteClient;
import io.usher.node.gateway.CallFailures;
import io.usher.node.gateway.directory.Directory;
import io.usher.node.gateway.directory.DirectoryException;
import io.usher.node.gateway.directory.ExpiredPasswordException;
import io.usher.node.gateway.directory.Restriction;
import io.usher.node.gateway.portal.http.Exchange;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.gateway.site.SignInMethods;
import io.usher.node.rdp.GatewayReason;
import io.usher.proto.v1.CheckPasswordRequest;
import io.usher.proto.v1.CheckPasswordResponse;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies a password against the directory, falling back to a host. Thread-safe. */
final class PasswordChecks {
    private static final Logger LOG = LoggerFactory.getLogger(PasswordChecks.class);

    /**
     * PAM answers a wrong password after seconds, and a call that is repeated would count twice against the account.
     */
    private static final Duration HOST_CHECK = Duration.ofSeconds(45);

    private final SiteClient brokers;

    PasswordChecks(SiteClient brokers) {
        this.brokers = brokers;
    }

    /** Never fails: the verdict holds the error. */
    Future<PasswordVerdict> check(Exchange exchange, Credentials typed, SignInMethods methods) {
        Optional<Directory> directory = methods.directory();
        if (directory.isEmpty()) {
            return methods.hostAccounts() ? atHost(exchange, typed) : Future.succeededFuture(PasswordVerdict.wrong(""));
        }
        return exchange.context()
                .vertx()
                .executeBlocking(() -> inDirectory(directory.get(), typed), false)
                .otherwise(PasswordVerdict::unavailable)
                .compose(first -> first.isWrong() && methods.hostAccounts()
                        ? atHost(exchange, typed).map(first::followedBy)
                        : Future.succeededFuture(first));
    }

    private static PasswordVerdict inDirectory(Directory directory, Credentials typed) {
        AtomicReference<String> account = new AtomicReference<>("");
        try {
            return directory
                    .check(typed.user(), typed.password(), typed.newPassword(), account::set)
                    .map(person -> PasswordVerdict.accepted(CreateSignInRequest.newBuilder()
                            .setSignIn(SignIn.newBuilder()
                                    .setUser(person.name())
                                    .addAllGroups(person.groups())
                                    .setMethod(SignIn.Method.METHOD_DIRECTORY))
                            .setProvider("directory")
                            .setSubject(person.id())))
                    .orElseGet(() -> PasswordVerdict.wrong(Objects.requireNonNull(account.get())));
        } catch (ExpiredPasswordException e) {
            // With the person's own account the directory has not told its name, but has just shown that it exists.
            String name = Objects.requireNonNull(account.get());
            return PasswordVerdict.expired(
                    SignIn.Method.METHOD_DIRECTORY,
                    name.isEmpty() ? typed.user() : name,
                    e.isChangeable(),
                    e.refusal());
        } catch (DirectoryException e) {
            var restriction = e.restriction();
            if (restriction.isPresent()) {
                LOG.info("{}", e.getMessage());
                return PasswordVerdict.restricted(Objects.requireNonNull(account.get()), restriction.get());
            }
            LOG.warn("directory password check failed: {}", e.getMessage());
            throw new PortalException(
                    503, GatewayReason.DIRECTORY_FAILED, "directory request failed; see the gateway log");
        }
    }

    private Future<PasswordVerdict> atHost(Exchange exchange, Credentials typed) {
        CheckPasswordRequest request = CheckPasswordRequest.newBuilder()
                .setUser(typed.user())
                .setPassword(typed.password())
                .setNewPassword(typed.newPassword())
                .build();
        return exchange.after(brokers.callAsync(LogonServiceGrpc.getCheckPasswordMethod(), request, HOST_CHECK))
                .map(PasswordChecks::verdictOf)
                // PAM is slow to refuse, so a timeout reveals as much as a refusal.
                .otherwise(cause -> CallFailures.reason(cause).equals("password_check_too_slow")
                        ? PasswordVerdict.wrong("").followedBy(PasswordVerdict.unavailable(cause))
                        : PasswordVerdict.unavailable(cause));
    }

    private static PasswordVerdict verdictOf(CheckPasswordResponse host) {
        if (host.getAccepted()) {
            return PasswordVerdict.accepted(SignIn.newBuilder()
                    .setUser(host.getAccount())
                    .addAllGroups(host.getGroupsList())
                    .setHost(host.getHost())
                    .setMethod(SignIn.Method.METHOD_HOST_ACCOUNT));
        }
        if (host.getAccountLocked()) {
            return PasswordVerdict.restricted(host.getAccount(), Restriction.LOCKED);
        }
        return host.getPasswordExpired()
                ? PasswordVerdict.expired(
                        SignIn.Method.METHOD_HOST_ACCOUNT, host.getAccount(), true, host.getChangeRefusal())
                : PasswordVerdict.wrong(host.getAccount());
    }
}
