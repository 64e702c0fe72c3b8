package io.usher.node.replication.codec;

import io.usher.core.command.Command;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.broker.SiteConfig;
import java.util.List;
import java.util.Optional;

/** A configuration and its command, with no field at its default. */
final class ConfigSamples {
    static final SiteConfig CONFIG =
            new SiteConfig(List.of(new ConfigEntry("a.b", List.of("x", "y"), "k1")), new LogPosition(4, 1));

    /** The first change of a site expects the position before every command. */
    static final List<Command> COMMANDS =
            List.of(new UpdateSiteConfig(Optional.of(LogPosition.NONE), CONFIG.entries(), 7));

    private ConfigSamples() {}
}
