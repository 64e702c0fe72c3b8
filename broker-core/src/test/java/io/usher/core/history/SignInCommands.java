package io.usher.core.history;

import io.usher.core.command.Command;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.DeleteSignIn;
import io.usher.core.command.SignOutUser;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import java.util.List;

/** People who sign in and out, some with the same token twice. */
final class SignInCommands {

    private final Chance chance;

    SignInCommands(Chance chance) {
        this.chance = chance;
    }

    Command next() {
        String token = Integer.toString(chance.between(1, 6)).repeat(64);
        UserName user = chance.oneOf(Names.USERS);
        int kind = chance.between(1, 10);
        if (kind <= 3) {
            return kind == 1 ? new SignOutUser(user) : new DeleteSignIn(token);
        }
        SignInMethod method = chance.oneOf(List.of(SignInMethod.values()));
        return new CreateSignIn(
                token,
                new SignInClaims(
                        user,
                        new FilterCommands(chance).groups(),
                        method,
                        "",
                        method == SignInMethod.CALLER ? List.of("cn:" + user) : List.of(),
                        List.of()));
    }
}
