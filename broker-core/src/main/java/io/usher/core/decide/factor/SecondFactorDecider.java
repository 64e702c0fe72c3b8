package io.usher.core.decide.factor;

import io.usher.core.command.Answer;
import io.usher.core.command.ChallengeSignIn;
import io.usher.core.command.CommandContext;
import io.usher.core.command.EnrollSecondFactor;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.ResetSecondFactors;
import io.usher.core.command.VerifySecondFactor;
import io.usher.core.decide.common.CommandTable;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.SecondFactorsChanged;
import io.usher.core.event.Event.SignInFactorChanged;
import io.usher.core.model.factor.Credential;
import io.usher.core.model.factor.EnrollmentLink;
import io.usher.core.model.factor.Factor;
import io.usher.core.model.factor.FactorAttempt;
import io.usher.core.model.factor.FactorChange;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.factor.FactorProof;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.factor.SignInFactor;
import io.usher.core.model.factor.UserFactors;
import io.usher.core.model.security.SecuritySettings;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SecurityView;
import io.usher.core.state.factor.FactorView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Rules of second factors. A broker does the cryptography beforehand, and reveals its result only through this
 * decision: however many attempts run at once, each code counts once and no guess gets past a lock.
 */
public final class SecondFactorDecider {

    public static final CommandTable<SecondFactorDecider> COMMANDS = CommandTable.of(SecondFactorDecider::new)
            .on(
                    ChallengeSignIn.class,
                    (rules, command) -> rules.of(command.tokenSha256(), signIn -> rules.challenge(signIn, command)))
            .on(
                    VerifySecondFactor.class,
                    (rules, command) -> rules.of(command.tokenSha256(), signIn -> rules.verify(signIn, command)))
            .on(
                    EnrollSecondFactor.class,
                    (rules, command) -> rules.of(command.tokenSha256(), signIn -> rules.enroll(signIn, command)))
            .on(ResetSecondFactors.class, SecondFactorDecider::reset);

    /** Long enough to install an authenticator app. */
    private static final Duration CHALLENGE_LIFE = Duration.ofMinutes(15);
    /** Lasts over a weekend. */
    private static final Duration LINK_LIFE = Duration.ofDays(3);

    private static final int MAX_USERS = 200_000;
    private static final int MAX_FACTORS = 8;

    private final SecurityView security;
    private final FactorView factors;
    private final SecuritySettings settings;
    private final SecondFactorPolicy policy;
    private final CommandContext context;

    private SecondFactorDecider(BrokerView view, CommandContext context) {
        this.security = view.security();
        this.factors = security.secondFactors();
        this.settings = view.securitySettings();
        this.policy = settings.secondFactor();
        this.context = context;
    }

    private Ruling of(String tokenSha256, Function<SignIn, Ruling> decision) {
        return security.signIn(tokenSha256)
                .filter(signIn -> !signIn.under(settings).isOver(context.now()))
                .map(decision)
                .orElseGet(() -> Ruling.refuse(RefusalReason.SIGN_IN_NOT_FOUND));
    }

    private Ruling challenge(SignIn signIn, ChallengeSignIn command) {
        return Ruling.done(new SignInFactorChanged(new SignInFactor(
                signIn.id(),
                command.challenge(),
                context.now().plus(CHALLENGE_LIFE),
                factors.of(signIn).proof())));
    }

    private Ruling verify(SignIn signIn, VerifySecondFactor command) {
        FactorAttempt attempt = command.attempt();
        if (!attempt.kind().isEnrolled()) {
            return exempt(signIn, new FactorProof(attempt.kind(), attempt.evidence(), context.now()));
        }
        Optional<UserFactors> own = factors.of(signIn.user())
                .filter(found -> !found.of(attempt.kind()).isEmpty());
        if (own.isEmpty()) {
            return Ruling.answer(new Answer.SecondFactorChecked(false));
        }
        // A passkey cannot be guessed, so it still works for the owner while another person's guesses lock the codes.
        if (attempt.kind() == FactorKind.TOTP && own.get().lockedUntil().isAfter(context.now())) {
            long millis = own.get().lockedUntil().epochMillis() - context.now().epochMillis();
            return Ruling.refuse(RefusalReason.SECOND_FACTOR_LOCKED, "seconds", (millis + 999) / 1_000);
        }
        boolean isAwaited =
                attempt.kind() == FactorKind.TOTP || factors.of(signIn).awaits(attempt.challenge(), context.now());
        return own.get().of(attempt.kind()).stream()
                .filter(factor -> isAwaited
                        && factor.credential().keyId().equals(attempt.evidence())
                        && factor.isFresh(attempt.counter()))
                .findFirst()
                .map(factor -> accept(signIn, own.get(), factor, command))
                .orElseGet(() -> refuse(signIn, own.get(), command));
    }

    private Ruling exempt(SignIn signIn, FactorProof proof) {
        boolean isFromProvider = signIn.claims().method() == SignInMethod.OPENID_CONNECT;
        return policy.accepts(proof) && (proof.kind() == FactorKind.NETWORK || isFromProvider)
                ? Ruling.answer(
                        new Answer.SecondFactorChecked(true),
                        new SignInFactorChanged(SignInFactor.of(signIn.id(), Optional.of(proof))))
                : Ruling.answer(new Answer.SecondFactorChecked(false));
    }

    private Ruling accept(SignIn signIn, UserFactors own, Factor used, VerifySecondFactor command) {
        Factor spent = new Factor(used.credential(), command.attempt().counter(), used.enrolled());
        List<Factor> all = own.factors().stream()
                .map(factor -> factor.equals(used) ? spent : factor)
                .toList();
        return Ruling.answer(
                new Answer.SecondFactorChecked(true),
                new SecondFactorsChanged(
                        own.with(all), FactorChange.USED, Optional.of(used.kind()), command.clientAddress()),
                shown(signIn, used.kind()));
    }

    private Ruling refuse(SignIn signIn, UserFactors own, VerifySecondFactor command) {
        FactorKind kind = command.attempt().kind();
        UserFactors after = kind == FactorKind.TOTP ? own.afterWrongCode(context.now()) : own;
        return Ruling.answer(
                new Answer.SecondFactorChecked(false),
                new SecondFactorsChanged(after, FactorChange.REFUSED, Optional.of(kind), command.clientAddress()),
                new SignInFactorChanged(
                        SignInFactor.of(signIn.id(), factors.of(signIn).proof())));
    }

    private Event shown(SignIn signIn, FactorKind kind) {
        return new SignInFactorChanged(
                SignInFactor.of(signIn.id(), Optional.of(new FactorProof(kind, "", context.now()))));
    }

    private Ruling enroll(SignIn signIn, EnrollSecondFactor command) {
        Credential credential = command.factor().credential();
        if (!factors.mayEnroll(signIn, command.linkSha256(), policy, context.now())) {
            return Ruling.refuse(RefusalReason.SECOND_FACTOR_ENROLLMENT_CLOSED);
        }
        if (!factors.of(signIn).awaits(command.factor().challenge(), context.now())) {
            return Ruling.answer(new Answer.SecondFactorChecked(false));
        }
        return withRecord(signIn.user(), own -> {
            List<Factor> all = new ArrayList<>(own.factors());
            // One secret a user: with several, a guess would fit more often.
            all.removeIf(factor -> factor.kind() == credential.kind()
                    && (factor.kind() == FactorKind.TOTP
                            || factor.credential().keyId().equals(credential.keyId())));
            if (all.size() >= MAX_FACTORS) {
                return Ruling.refuse(RefusalReason.TOO_MANY, "kind", "second factors of a user", "bound", MAX_FACTORS);
            }
            all.add(new Factor(credential, command.factor().counter(), context.now()));
            return Ruling.answer(
                    new Answer.SecondFactorChecked(true),
                    new SecondFactorsChanged(
                            own.with(all),
                            FactorChange.ENROLLED,
                            Optional.of(credential.kind()),
                            command.clientAddress()),
                    shown(signIn, credential.kind()));
        });
    }

    private Ruling reset(ResetSecondFactors command) {
        return withRecord(command.user(), own -> {
            EnrollmentLink link =
                    new EnrollmentLink(command.linkSha256(), context.now().plus(LINK_LIFE), command.excludesStaff());
            List<Event> events = new ArrayList<>();
            events.add(
                    new SecondFactorsChanged(own.reset(Optional.of(link)), FactorChange.RESET, Optional.empty(), ""));
            security.signIns().of(command.user()).forEach(signIn -> events.add(new Event.SignInRemoved(signIn.id())));
            return new Ruling(new Answer.Done(), events);
        });
    }

    private Ruling withRecord(UserName user, Function<UserFactors, Ruling> decision) {
        Optional<UserFactors> own = factors.of(user);
        return own.isEmpty() && factors.users().size() >= MAX_USERS
                ? Ruling.refuse(RefusalReason.TOO_MANY, "kind", "users with second factors", "bound", MAX_USERS)
                : decision.apply(own.orElseGet(() -> UserFactors.none(context.position(), user)));
    }
}
