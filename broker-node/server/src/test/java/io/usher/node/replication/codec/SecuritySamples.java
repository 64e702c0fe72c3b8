package io.usher.node.replication.codec;

import io.usher.core.command.Command;
import io.usher.core.command.UpdateSecuritySettings;
import io.usher.core.model.LogPosition;
import io.usher.core.model.security.SecuritySettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Samples of the security settings in which no field has its default. */
final class SecuritySamples {
    static final SecuritySettings SETTINGS = new SecuritySettings(
            true, true, Duration.ofHours(9), Duration.ofMinutes(20), 90, "https://desk.example", FactorSamples.POLICY);

    static final List<Command> COMMANDS =
            List.of(new UpdateSecuritySettings(Optional.of(new LogPosition(7, 1)), SETTINGS));

    private SecuritySamples() {}
}
