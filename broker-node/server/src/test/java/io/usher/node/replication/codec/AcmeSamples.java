package io.usher.node.replication.codec;

import io.usher.core.command.Command;
import io.usher.core.command.CreateAcmeChallenge;
import io.usher.core.command.DeleteAcmeChallenge;
import io.usher.core.model.LogTime;
import io.usher.core.model.gateway.AcmeChallenge;
import java.util.List;

/** An ACME challenge and its commands, with no field at its default. */
final class AcmeSamples {

    static final AcmeChallenge CHALLENGE =
            new AcmeChallenge("desk.example", "0123456789abcdef".repeat(4), new LogTime(121_234));

    static final List<Command> COMMANDS = List.of(
            new CreateAcmeChallenge(CHALLENGE.name(), CHALLENGE.digest()),
            new DeleteAcmeChallenge(CHALLENGE.name(), CHALLENGE.digest()));

    private AcmeSamples() {}
}
