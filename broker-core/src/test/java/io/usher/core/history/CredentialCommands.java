package io.usher.core.history;

import io.usher.core.command.Command;
import io.usher.core.command.CreateCredential;
import io.usher.core.command.RevokeCredential;
import io.usher.core.command.RotateCredential;
import io.usher.core.model.security.CredentialId;
import io.usher.core.model.security.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A few credentials with short lifetimes. */
final class CredentialCommands {

    private CredentialCommands() {}

    static Command next(Chance chance) {
        CredentialId id = new CredentialId(chance.oneOf(List.of("prometheus", "siem")));
        String key = Integer.toString(chance.between(1, 9)).repeat(64);
        String authority = chance.oneOf(List.of("a", "c")).repeat(64);
        Duration overlap = Duration.ofSeconds(chance.between(0, 20));
        return switch (chance.between(1, 4)) {
            case 1 -> new RevokeCredential(id);
            case 2 -> new RotateCredential(id, Optional.empty(), overlap, key, authority);
            default -> new CreateCredential(id, Role.AUDITOR, Duration.ofMinutes(1), key, authority);
        };
    }
}
