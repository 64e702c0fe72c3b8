package io.usher.node.api.error;

import com.google.common.collect.ImmutableMap;
import io.grpc.Status.Code;
import io.usher.node.api.error.ErrorTable.Row;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Entries of the error table about join tokens and enrollment. */
final class JoinErrors {

    private static final String NEW_TOKEN = "ask an administrator for a new one ('usher token create')";
    private static final String JOIN_AGAIN = "join again with a new token from 'usher token create'";

    private JoinErrors() {}

    /** Returns the entries by reason, without the prefix. */
    static Map<String, Row> rows() {
        return ImmutableMap.<String, Row>builder()
                .putAll(ofTokens())
                .putAll(ofHolders())
                .buildOrThrow();
    }

    private static Map<String, Row> ofHolders() {
        return Map.of(
                "NAME_IN_USE",
                row(
                        Code.ALREADY_EXISTS,
                        "{kind} {name} has already joined with another key; if this machine replaces it, have an"
                                + " administrator run 'usher certificate revoke {kind} {name}', otherwise choose"
                                + " another name with --id"),
                "BROKER_ID_IN_USE",
                row(
                        Code.ALREADY_EXISTS,
                        "broker {broker} has already joined with another key; choose an id that the site has never"
                                + " used with --id"),
                "CERTIFICATE_REVOKED",
                row(Code.UNAUTHENTICATED, "the certificate of {kind} {name} has been revoked; " + JOIN_AGAIN),
                "KEY_NOT_ENROLLED",
                row(
                        Code.FAILED_PRECONDITION,
                        "only the key with which {kind} {name} joined can be renewed, while the site knows it; "
                                + JOIN_AGAIN),
                "LOGIN_EXPIRED",
                row(
                        Code.FAILED_PRECONDITION,
                        "the login of {name} is more than 365 days old; run 'usher login' with a new token from"
                                + " 'usher token create user {name}'"));
    }

    private static Map<String, Row> ofTokens() {
        return Map.of(
                "JOIN_TOKEN_NOT_FOUND",
                row(Code.NOT_FOUND, "join token {token} does not exist; 'usher token list' shows those that do"),
                "JOIN_TOKEN_WRONG",
                row(
                        Code.UNAUTHENTICATED,
                        "this site has no join token {token} with this secret: it was revoked, or belongs to another"
                                + " site; "
                                + NEW_TOKEN),
                "JOIN_TOKEN_EXPIRED",
                row(Code.FAILED_PRECONDITION, "join token {token} has expired; " + NEW_TOKEN),
                "JOIN_TOKEN_USED",
                row(Code.FAILED_PRECONDITION, "join token {token} has reached its limit of {uses} uses; " + NEW_TOKEN),
                "ENROLLMENT_NOT_SERVED",
                row(
                        Code.FAILED_PRECONDITION,
                        "broker {broker} does not issue certificates, because it uses external certificates"
                                + " (api-tls, peer-tls) or none; get a certificate from your own CA, or set"
                                + " tls.directory on every broker"),
                "TOO_MANY_ATTEMPTS",
                new Row(
                        Code.RESOURCE_EXHAUSTED,
                        "too many invalid join tokens came from {address}; try again in a minute, with the whole token",
                        Optional.of(Duration.ofMinutes(1))),
                "AUTHORITY_MISSING",
                new Row(
                        Code.UNAVAILABLE,
                        "broker {broker} does not have the keys of the site's CA yet; nothing was done, ask another"
                                + " one",
                        Optional.of(Duration.ofMillis(500))));
    }

    private static Row row(Code code, String message) {
        return new Row(code, message, Optional.empty());
    }
}
