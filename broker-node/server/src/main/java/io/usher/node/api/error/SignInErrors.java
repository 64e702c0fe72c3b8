package io.usher.node.api.error;

import io.grpc.Status.Code;
import io.usher.node.api.error.ErrorTable.Row;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Entries of the error table about sign-ins. */
final class SignInErrors {

    private SignInErrors() {}

    /** Returns the entries by reason, without the prefix. */
    static Map<String, Row> rows() {
        return Map.of(
                "SIGN_IN_NOT_FOUND",
                new Row(
                        Code.NOT_FOUND,
                        "the sign-in has ended, or belongs to another site; sign in again",
                        Optional.empty()),
                "TOO_MANY_REQUESTS",
                new Row(
                        Code.RESOURCE_EXHAUSTED,
                        "this account has made too many requests; nothing was done, try again later",
                        Optional.of(Duration.ofSeconds(10))),
                "ACCOUNT_MISMATCH",
                new Row(
                        Code.FAILED_PRECONDITION,
                        "the name {user} is linked to another account of the provider; if the new account is to have"
                                + " this user's desktops and roles, run 'usher sign-in unlock {user} --new-account'",
                        Optional.empty()));
    }
}
