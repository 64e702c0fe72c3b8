package io.usher.core.history;

import io.usher.core.command.Command;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.command.EndJobs;
import io.usher.core.command.RecordLogon;
import io.usher.core.command.RecordShadow;
import io.usher.core.command.RecordSignInFailures;
import io.usher.core.command.SignOutUser;
import io.usher.core.command.UnlockSignIn;
import io.usher.core.command.UpdateSignIn;
import io.usher.core.model.LogPosition;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.ProviderAccount;
import io.usher.core.model.security.ShadowOutcome;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInFailure;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.SignInSource;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionId;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;

/** People who sign in and out, some with the same token twice. */
final class SignInCommands {

    private final Chance chance;

    SignInCommands(Chance chance) {
        this.chance = chance;
    }

    Command recordLogon(BrokerView view) {
        HostId host = chance.oneOf(Names.HOSTS);
        SessionId session = view.sessionsOn(host).stream()
                .map(Session::id)
                .findFirst()
                .orElse(new SessionId(new LogPosition(1, 0)));
        if (chance.percent(50)) {
            return new RecordLogon(session, "cn:m1", chance.percent(50));
        }
        return chance.percent(50)
                ? new RecordShadow(session, "user:helga", true, ShadowOutcome.ACCEPTED)
                : new EndJobs(host, new UserName("anna"));
    }

    Command next() {
        String token = Integer.toString(chance.between(1, 6)).repeat(64);
        UserName user = chance.oneOf(Names.USERS);
        int kind = chance.between(1, 16);
        if (kind <= 3) {
            return kind == 1 ? new SignOutUser(user) : new DeleteSignIn(token);
        }
        SignInSource source = new SignInSource("192.0.2.7", "m1");
        if (kind == 4) {
            return new UnlockSignIn(user, chance.percent(50));
        }
        if (kind == 5) {
            return new RecordSignInFailures(
                    List.of(new SignInFailure(Optional.of(user), SignInFailure.Reason.WRONG_PASSWORD, source, 1)), 0);
        }
        if (kind <= 8) {
            return new UpdateSignIn(
                    token, chance.oneOf(List.of(UpdateSignIn.Step.values())), new FilterCommands(chance).groups(), "");
        }
        SignInMethod method = chance.oneOf(List.of(SignInMethod.values()));
        SignInClaims claims = new SignInClaims(
                user,
                new FilterCommands(chance).groups(),
                method,
                "",
                method == SignInMethod.CALLER ? List.of("cn:" + user) : List.of(),
                List.of(),
                method == SignInMethod.HOST_ACCOUNT && chance.percent(80)
                        ? Optional.of(chance.oneOf(Names.HOSTS))
                        : Optional.empty());
        String browser = Integer.toString(chance.between(1, 2)).repeat(64);
        Optional<ProviderAccount> account = Optional.of(new ProviderAccount(browser, token));
        return chance.percent(50)
                ? plain(kind, token, claims)
                : new CreateSignIn(token, claims, Optional.of(source), browser, "", "", account);
    }

    /** Some are steps of a password change. */
    private static Command plain(int kind, String token, SignInClaims claims) {
        String expired = "6".repeat(64);
        return switch (kind) {
            case 15 -> new CreateSignIn(expired, claims.withExpiredPassword());
            case 16 -> new CreateSignIn(token, claims).afterPasswordChange(expired);
            default -> new CreateSignIn(token, claims);
        };
    }
}
