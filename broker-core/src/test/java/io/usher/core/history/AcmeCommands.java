package io.usher.core.history;

import io.usher.core.command.Command;
import io.usher.core.command.CreateAcmeChallenge;
import io.usher.core.command.DeleteAcmeChallenge;
import java.util.List;

/** Gateways that compete for the challenges of a few names. */
final class AcmeCommands {

    private AcmeCommands() {}

    static Command next(Chance chance) {
        String name = chance.oneOf(List.of("desk.example", "apps.example"));
        String digest = Integer.toString(chance.between(1, 2)).repeat(64);
        return chance.between(1, 2) == 1
                ? new CreateAcmeChallenge(name, digest)
                : new DeleteAcmeChallenge(name, digest);
    }
}
