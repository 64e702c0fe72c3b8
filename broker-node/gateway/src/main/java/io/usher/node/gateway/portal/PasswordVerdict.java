package io.usher.node.gateway.portal;

import io.usher.node.gateway.directory.Restriction;
import io.usher.node.gateway.portal.http.PortalException;
import io.usher.node.rdp.GatewayReason;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.FinishSignInAttemptRequest.AccountProblem;
import io.usher.proto.v1.FinishSignInAttemptRequest.Outcome;
import io.usher.proto.v1.SignIn;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * The result of checking a password.
 *
 * @param outcome how the attempt counts
 * @param account the account that the typed name means; empty unless it is known to exist
 * @param person who may be signed in, or else the error for the browser
 * @param changeableBy where the user can replace the password, if it is right and has expired
 * @param problem why the account was refused, for the help desk only
 */
record PasswordVerdict(
        Outcome outcome,
        String account,
        Future<CreateSignInRequest.Builder> person,
        Optional<SignIn.Method> changeableBy,
        AccountProblem problem) {

    private PasswordVerdict(Outcome outcome, String account, Future<CreateSignInRequest.Builder> person) {
        this(outcome, account, person, Optional.empty(), AccountProblem.ACCOUNT_PROBLEM_UNSPECIFIED);
    }

    static PasswordVerdict accepted(SignIn.Builder person) {
        return accepted(CreateSignInRequest.newBuilder().setSignIn(person));
    }

    static PasswordVerdict accepted(CreateSignInRequest.Builder person) {
        return new PasswordVerdict(
                Outcome.OUTCOME_ACCEPTED, person.getSignIn().getUser(), Future.succeededFuture(person));
    }

    static PasswordVerdict wrong(String account) {
        return new PasswordVerdict(
                Outcome.OUTCOME_WRONG_PASSWORD, account, Future.failedFuture(PortalException.wrongPassword()));
    }

    /** Counts as a guess, since the answer may confirm the password. */
    static PasswordVerdict restricted(String account, Restriction restriction) {
        PortalException answer = switch (restriction) {
            // Otherwise a caller without a password could find out which accounts exist or are privileged.
            case ACCOUNT, DISABLED, EXPIRED, LOCKED -> PortalException.wrongPassword();
            case HOURS ->
                new PortalException(403, GatewayReason.OUTSIDE_LOGON_HOURS, "the account is outside its logon hours");
            case WORKSTATION ->
                new PortalException(403, GatewayReason.WINDOWS_WORKSTATION_DENIED, "the \"Log On To\" list forbids it");
        };
        AccountProblem problem = switch (restriction) {
            case ACCOUNT, HOURS, WORKSTATION -> AccountProblem.ACCOUNT_PROBLEM_RESTRICTED;
            case DISABLED, EXPIRED, LOCKED -> AccountProblem.ACCOUNT_PROBLEM_LOCKED;
        };
        return new PasswordVerdict(
                Outcome.OUTCOME_WRONG_PASSWORD, account, Future.failedFuture(answer), Optional.empty(), problem);
    }

    /** @param refusal why the new password was not taken, for the user; empty if there was none */
    static PasswordVerdict expired(SignIn.Method method, String account, boolean isChangeable, String refusal) {
        PortalException answer;
        if (!isChangeable) {
            answer = new PortalException(
                    403, GatewayReason.PASSWORD_NEEDS_RESET, "an administrator has to reset the password");
        } else if (refusal.isEmpty()) {
            answer = new PortalException(
                    403, GatewayReason.PASSWORD_EXPIRED, "the password has expired; send a new one with it");
        } else {
            answer = new PortalException(403, GatewayReason.NEW_PASSWORD_REFUSED, refusal);
        }
        return new PasswordVerdict(
                Outcome.OUTCOME_PASSWORD_EXPIRED,
                account,
                Future.failedFuture(answer),
                isChangeable ? Optional.of(method) : Optional.empty(),
                AccountProblem.ACCOUNT_PROBLEM_UNSPECIFIED);
    }

    static PasswordVerdict unavailable(Throwable cause) {
        return new PasswordVerdict(Outcome.OUTCOME_UNAVAILABLE, "", Future.failedFuture(cause));
    }

    boolean isWrong() {
        return outcome == Outcome.OUTCOME_WRONG_PASSWORD;
    }

    /** After this refusal, another source was asked. The guess counts unless it was right there. */
    PasswordVerdict followedBy(PasswordVerdict next) {
        return next.outcome == Outcome.OUTCOME_ACCEPTED || next.outcome == Outcome.OUTCOME_PASSWORD_EXPIRED
                ? next
                : new PasswordVerdict(
                        outcome,
                        account.isEmpty() ? next.account : account,
                        next.person,
                        Optional.empty(),
                        problem == AccountProblem.ACCOUNT_PROBLEM_UNSPECIFIED ? next.problem : problem);
    }
}
