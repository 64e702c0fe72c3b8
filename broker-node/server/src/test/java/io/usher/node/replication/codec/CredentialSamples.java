package io.usher.node.replication.codec;

import io.usher.core.command.Command;
import io.usher.core.command.CreateCredential;
import io.usher.core.command.RevokeCredential;
import io.usher.core.command.RotateCredential;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.CredentialId;
import io.usher.core.model.security.CredentialKey;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.model.security.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A credential and its commands, with no field at its default. */
final class CredentialSamples {

    private static final CredentialId ID = new CredentialId("siem");
    private static final String KEY = "1".repeat(64);
    private static final String CA = "a".repeat(64);

    static final ProgramCredential CREDENTIAL = new ProgramCredential(
            ID,
            Role.REPORTER,
            Duration.ofDays(90),
            new CredentialKey(KEY, CA, new LogTime(9_000)),
            List.of(new CredentialKey("2".repeat(64), "b".repeat(64), new LogTime(7_000))));

    static final List<Command> COMMANDS = List.of(
            new CreateCredential(ID, Role.REPORTER, Duration.ofDays(90), KEY, CA),
            new RotateCredential(ID, Optional.of(Duration.ofDays(30)), Duration.ofHours(1), KEY, CA),
            new RevokeCredential(ID));

    private CredentialSamples() {}
}
