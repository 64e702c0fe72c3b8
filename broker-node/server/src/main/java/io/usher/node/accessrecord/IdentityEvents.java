package io.usher.node.accessrecord;

import static io.usher.node.accessrecord.CommandEvents.word;

import io.usher.core.Outcome;
import io.usher.core.command.AdvanceRotation;
import io.usher.core.command.Answer;
import io.usher.core.command.ChangeSettings;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.command.EnrollSecondFactor;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.ProposeAuthorities;
import io.usher.core.command.RedeemJoinToken;
import io.usher.core.command.Refusal;
import io.usher.core.command.RemoveHost;
import io.usher.core.command.RenewCertificate;
import io.usher.core.command.ResetSecondFactors;
import io.usher.core.command.RevokeCertificates;
import io.usher.core.command.SignOutUser;
import io.usher.core.command.StartRotation;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.command.VerifySecondFactor;
import io.usher.core.event.Event;
import io.usher.core.event.Event.SecondFactorsChanged;
import io.usher.core.event.Event.SignInCreated;
import io.usher.core.event.Event.SignInRemoved;
import io.usher.core.event.SignInsFailed;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.Origin;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInFailure;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import io.usher.node.accessrecord.AccessEvent.What;
import io.usher.node.accessrecord.AccessEvent.Who;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Derives sign-ins, their failures and issued certificates from a command. Uses nothing but the log and the state, so
 * that every broker derives the same.
 *
 * @param before the state before the command
 */
record IdentityEvents(BrokerView before, CommandContext context, Outcome outcome, CommandEvents events) {

    void derive(Command command) {
        if (command instanceof CreateSignIn created && created.passwordChanged()) {
            add(AccessKind.PASSWORD_CHANGED, created.claims(), created.source());
        }
        for (Event event : outcome.events()) {
            if (event instanceof SignInCreated created) {
                signedIn(created.signIn());
            } else if (event instanceof SecondFactorsChanged changed) {
                factorsChanged(changed);
            } else if (event instanceof SignInsFailed failed) {
                failed(failed);
            }
        }
        if (command instanceof DeleteSignIn deleted) {
            before.security()
                    .signIn(deleted.tokenSha256())
                    .filter(signIn -> !isWaiting(signIn))
                    .map(SignIn::user)
                    .ifPresent(user -> add(AccessKind.SIGN_OUT, who(user, ""), ""));
        } else if (command instanceof SignOutUser order && has(SignInRemoved.class)) {
            add(AccessKind.SIGN_OUT, who(order.user(), ""), "by-staff");
        } else if (command instanceof VerifySecondFactor verified && !has(SecondFactorsChanged.class)) {
            userOf(verified.tokenSha256()).ifPresent(user -> verifiedWithoutChange(user, verified));
        } else if (command instanceof RedeemJoinToken redeemed) {
            redeemed(redeemed);
        } else if (command instanceof RenewCertificate renewal) {
            renewed(renewal);
        }
        if (!(command instanceof DeleteSignIn || command instanceof SignOutUser) && has(SignInRemoved.class)) {
            signedOutBy(command);
        }
        if (command instanceof VerifySecondFactor verified) {
            before.security().signIn(verified.tokenSha256()).ifPresent(this::factorChecked);
        } else if (command instanceof EnrollSecondFactor enrolled) {
            before.security().signIn(enrolled.tokenSha256()).ifPresent(this::factorChecked);
        }
    }

    private void signedIn(SignIn signIn) {
        if (signIn.isLink()) {
            add(AccessKind.SIGN_IN, who(signIn.user(), signIn.source()), "console-link");
        } else if (!isWaiting(signIn) || isCompleted(signIn)) {
            add(AccessKind.SIGN_IN, signIn.claims(), signIn.source());
        } else if (!mayBeExempt(signIn)) {
            add(AccessKind.SECOND_FACTOR_MISSING, signIn.claims(), signIn.source());
        }
    }

    private void factorChecked(SignIn signIn) {
        if (isWaiting(signIn) && isCompleted(signIn)) {
            add(AccessKind.SIGN_IN, signIn.claims(), signIn.source());
        }
    }

    /** Below level 5 a sign-in was recorded at its first factor, and a replay must give the same events. */
    private boolean isWaiting(SignIn signIn) {
        return before.featureLevel().covers(FeatureLevel.COMPLETED_SIGN_INS) && !before.isAuthenticated(signIn);
    }

    private boolean isCompleted(SignIn signIn) {
        return !signIn.claims().passwordExpired()
                && outcome.events().stream()
                        .anyMatch(event -> event instanceof Event.SignInFactorChanged changed
                                && changed.progress()
                                        .proof()
                                        .filter(before.securitySettings().secondFactor()::accepts)
                                        .isPresent());
    }

    /** The portal asks for the exemption next, so it is too early to call the factor missing. */
    private boolean mayBeExempt(SignIn signIn) {
        return signIn.claims().method() == SignInMethod.OPENID_CONNECT
                || signIn.source()
                        .map(SignInSource::clientAddress)
                        .filter(before.securitySettings().secondFactor()::exempts)
                        .isPresent();
    }

    private void failed(SignInsFailed batch) {
        for (SignInFailure failure : batch.failures()) {
            String user = failure.user().map(name -> who(name, "").user()).orElse("");
            events.add(
                    AccessKind.SIGN_IN_FAILED,
                    from(user, failure.source()),
                    What.NOTHING,
                    word(failure.reason()),
                    failure.count());
        }
        if (batch.omitted() > 0) {
            events.add(AccessKind.SIGN_IN_FAILED, Who.of("", ""), What.NOTHING, "too-many-to-list", batch.omitted());
        }
    }

    private static Who from(String user, SignInSource source) {
        return new Who(user, source.clientAddress(), "", source.gateway());
    }

    private void signedOutBy(Command command) {
        switch (command) {
            case MarkHostLost _, RemoveHost _, RevokeCertificates _ -> signedOutAll("host-gone", any -> true);
            case UpdateSiteConfig _, ChangeSettings _ -> signedOutAll("method-removed", any -> true);
            case Command _ when !before.featureLevel().covers(FeatureLevel.EVERY_SIGN_OUT) -> {}
            case CreateSignIn created ->
                signedOutAll(
                        "too-many-sign-ins",
                        old -> isLive(old) && !old.tokenSha256().equals(created.linkSha256()));
            case ResetSecondFactors _ -> signedOutAll("by-staff", this::isLive);
            case StartRotation _, AdvanceRotation _, ProposeAuthorities _ -> signedOutAll("ca-rotated", this::isLive);
            default -> signedOutAll("host-gone", this::isLive);
        }
    }

    private boolean isLive(SignIn signIn) {
        return !signIn.under(before.securitySettings()).isOver(context.now()) && !isWaiting(signIn);
    }

    private void signedOutAll(String reason, Predicate<SignIn> counts) {
        // Most sign-ins remove an expired one, so this must not read them all.
        for (Event event : outcome.events()) {
            if (event instanceof SignInRemoved removed) {
                before.security()
                        .signIns()
                        .find(removed.signIn())
                        .filter(counts)
                        .ifPresent(signIn -> add(AccessKind.SIGN_OUT, who(signIn.user(), ""), reason));
            }
        }
    }

    private void factorsChanged(SecondFactorsChanged changed) {
        Who who = who(changed.factors().user(), changed.clientAddress());
        String kind = changed.kind().map(CommandEvents::word).orElse("");
        switch (changed.change()) {
            case ENROLLED -> add(AccessKind.SECOND_FACTOR_ADDED, who, kind);
            case USED -> add(AccessKind.SECOND_FACTOR, who, kind);
            case REFUSED -> add(AccessKind.SECOND_FACTOR_FAILED, who, kind);
            case RESET -> add(AccessKind.SECOND_FACTOR_RESET, who, kind);
            case RENAMED -> {} // The audit log has it.
        }
    }

    /** An exemption, a locked code, or a factor of a kind that the user does not have. */
    private void verifiedWithoutChange(UserName user, VerifySecondFactor command) {
        Who who = who(user, command.clientAddress());
        FactorKind kind = command.attempt().kind();
        if (outcome.reply() instanceof Refusal refusal) {
            add(AccessKind.SECOND_FACTOR_FAILED, who, word(refusal.reason()));
        } else if (outcome.reply().equals(new Answer.SecondFactorChecked(true))) {
            add(AccessKind.SECOND_FACTOR, who, word(kind));
        } else if (kind.isEnrolled()) {
            add(AccessKind.SECOND_FACTOR_FAILED, who, word(kind));
        } else {
            before.security()
                    .signIn(command.tokenSha256())
                    .filter(signIn -> isWaiting(signIn) && mayBeExempt(signIn))
                    .ifPresent(signIn -> add(AccessKind.SECOND_FACTOR_MISSING, signIn.claims(), signIn.source()));
        }
    }

    private void redeemed(RedeemJoinToken command) {
        Who who = Who.of(command.joiner(), context.origin().map(Origin::address).orElse(""));
        if (outcome.reply() instanceof Refusal refusal) {
            add(AccessKind.ENROLLMENT_REFUSED, who, word(refusal.reason()));
        } else {
            Optional<JoinToken> token = before.security().joinToken(command.id());
            add(
                    AccessKind.ENROLLMENT,
                    who,
                    token.map(used -> word(used.settings().purpose())).orElse(""));
        }
    }

    private void renewed(RenewCertificate command) {
        Who who = Who.of(command.name(), command.address());
        if (outcome.reply() instanceof Refusal refusal) {
            add(AccessKind.RENEWAL_REFUSED, who, word(refusal.reason()));
        } else {
            add(AccessKind.RENEWAL, who, word(command.purpose()));
        }
    }

    private void add(AccessKind kind, Who who, String detail) {
        events.add(kind, who, What.NOTHING, detail);
    }

    private void add(AccessKind kind, SignInClaims claims, Optional<SignInSource> source) {
        add(kind, who(claims.user(), source), word(claims.method()));
    }

    private Optional<UserName> userOf(String tokenSha256) {
        return before.security().signIn(tokenSha256).map(SignIn::user);
    }

    private Who who(UserName user, String address) {
        return Who.of(before.names().spelled(user).value(), address);
    }

    private Who who(UserName user, Optional<SignInSource> source) {
        Who who = who(user, "");
        return source.map(known -> from(who.user(), known)).orElse(who);
    }

    private boolean has(Class<? extends Event> kind) {
        return outcome.events().stream().anyMatch(kind::isInstance);
    }
}
