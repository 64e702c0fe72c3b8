package io.usher.core.history;

import io.usher.core.command.ChallengeSignIn;
import io.usher.core.command.Command;
import io.usher.core.command.EnrollSecondFactor;
import io.usher.core.command.ResetSecondFactors;
import io.usher.core.command.VerifySecondFactor;
import io.usher.core.model.factor.Credential;
import io.usher.core.model.factor.FactorAttempt;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.factor.NewFactor;
import io.usher.core.model.security.SignIn;
import io.usher.core.state.BrokerView;
import java.util.List;

/** People who enroll and show second factors, with few different codes and challenges, so that some come twice. */
final class FactorCommands {

    private final Chance chance;

    FactorCommands(Chance chance) {
        this.chance = chance;
    }

    Command next(BrokerView view) {
        List<SignIn> signIns = List.copyOf(view.security().signIns().all());
        if (signIns.isEmpty()) {
            return new ResetSecondFactors(chance.oneOf(Names.USERS), "a".repeat(64));
        }
        SignIn signIn = chance.oneOf(signIns);
        String token = signIn.tokenSha256();
        FactorKind kind = chance.oneOf(List.of(FactorKind.TOTP, FactorKind.PASSKEY));
        int counter = chance.between(0, 4);
        return switch (chance.between(1, 8)) {
            case 1 -> new ResetSecondFactors(signIn.user(), "a".repeat(64));
            case 2, 3 -> new ChallengeSignIn(token, "c");
            case 4, 5 ->
                new EnrollSecondFactor(
                        token, new NewFactor(new Credential(kind, "k", "key", ""), counter, "c"), "a".repeat(64), "");
            default -> new VerifySecondFactor(token, new FactorAttempt(kind, "k", counter, "c"), "192.0.2.1");
        };
    }
}
