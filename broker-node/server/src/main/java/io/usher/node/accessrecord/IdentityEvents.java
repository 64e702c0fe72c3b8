package io.usher.node.accessrecord;

import static io.usher.node.accessrecord.CommandEvents.word;

import io.usher.core.Outcome;
import io.usher.core.command.Answer;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.RedeemJoinToken;
import io.usher.core.command.Refusal;
import io.usher.core.command.RemoveHost;
import io.usher.core.command.RenewCertificate;
import io.usher.core.command.RevokeCertificates;
import io.usher.core.command.SignOutUser;
import io.usher.core.command.VerifySecondFactor;
import io.usher.core.event.Event;
import io.usher.core.event.Event.SecondFactorsChanged;
import io.usher.core.event.Event.SignInCreated;
import io.usher.core.event.Event.SignInRemoved;
import io.usher.core.event.SignInsFailed;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.Origin;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInFailure;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.UserName;
import io.usher.core.state.BrokerView;
import io.usher.node.accessrecord.AccessEvent.What;
import io.usher.node.accessrecord.AccessEvent.Who;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Derives sign-ins, their failures and issued certificates from a command. Uses nothing but the log and the state, so
 * that every broker derives the same.
 *
 * @param before the state before the command
 */
record IdentityEvents(BrokerView before, CommandContext context, Outcome outcome, CommandEvents events) {

    void derive(Command command) {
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
            userOf(deleted.tokenSha256()).ifPresent(user -> add(AccessKind.SIGN_OUT, who(user, ""), ""));
        } else if (command instanceof SignOutUser order && has(SignInRemoved.class)) {
            add(AccessKind.SIGN_OUT, who(order.user(), ""), "by-staff");
        } else if (command instanceof VerifySecondFactor verified && !has(SecondFactorsChanged.class)) {
            userOf(verified.tokenSha256()).ifPresent(user -> verifiedWithoutChange(user, verified));
        } else if (command instanceof RedeemJoinToken redeemed) {
            redeemed(redeemed);
        } else if (command instanceof RenewCertificate renewal) {
            renewed(renewal);
        } else if ((command instanceof MarkHostLost
                        || command instanceof RemoveHost
                        || command instanceof RevokeCertificates)
                && has(SignInRemoved.class)) {
            signedOutWithHost();
        }
    }

    private void signedIn(SignIn signIn) {
        Who who = who(signIn.user(), "");
        String detail = signIn.isLink() ? "console-link" : word(signIn.claims().method());
        add(
                AccessKind.SIGN_IN,
                signIn.source().map(source -> from(who.user(), source)).orElse(who),
                detail);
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

    private void signedOutWithHost() {
        Set<Event> removed = outcome.events().stream()
                .filter(SignInRemoved.class::isInstance)
                .collect(Collectors.toSet());
        before.security().signIns().all().stream()
                .filter(signIn -> removed.contains(new SignInRemoved(signIn.id())))
                .forEach(signIn -> add(AccessKind.SIGN_OUT, who(signIn.user(), ""), "host-gone"));
    }

    private void factorsChanged(SecondFactorsChanged changed) {
        AccessKind kind = switch (changed.change()) {
            case ENROLLED -> AccessKind.SECOND_FACTOR_ADDED;
            case USED -> AccessKind.SECOND_FACTOR;
            case REFUSED -> AccessKind.SECOND_FACTOR_FAILED;
            case RESET -> AccessKind.SECOND_FACTOR_RESET;
        };
        Who who = who(changed.factors().user(), changed.clientAddress());
        add(kind, who, changed.kind().map(CommandEvents::word).orElse(""));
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

    private Optional<UserName> userOf(String tokenSha256) {
        return before.security().signIn(tokenSha256).map(SignIn::user);
    }

    private Who who(UserName user, String address) {
        return Who.of(before.names().spelled(user).value(), address);
    }

    private boolean has(Class<? extends Event> kind) {
        return outcome.events().stream().anyMatch(kind::isInstance);
    }
}
