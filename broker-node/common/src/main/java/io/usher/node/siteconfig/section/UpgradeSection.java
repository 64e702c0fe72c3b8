package io.usher.node.siteconfig.section;

import io.usher.core.decide.upgrade.AccessChanges;
import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigSection;
import java.util.List;
import java.util.Set;

/** Keys that only an upgraded site has, and that are not shown. */
public final class UpgradeSection implements ConfigSection {
    /** Settings files of 1.0.0 have it. */
    public static final ConfigKey<Boolean> CONDITIONS = ConfigKey.of(
            "Send lasting problems",
            Option.optional(
                    "notifications.conditions",
                    OptionTypes.BOOLEAN,
                    "true",
                    "Ignored: lasting problems are always sent to the notification targets."));

    private static final ConfigKey<List<String>> REVIEW = ConfigKey.of(
            "Changes to review",
            Option.optional(
                    AccessChanges.KEY,
                    new ListType<>(OptionTypes.text("CHANGE", "a change of access", text -> !text.isEmpty())),
                    "[TUNNELS]",
                    "The changes of access that the status reports after an upgrade. Unset it to accept them."));

    @Override
    public String id() {
        return "upgrade";
    }

    @Override
    public String title() {
        return "Upgrade";
    }

    @Override
    public String help() {
        return "What an upgrade has left behind.";
    }

    @Override
    public Set<ConfigSection.Reader> readers() {
        return Set.of(ConfigSection.Reader.BROKERS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(CONDITIONS, REVIEW);
    }

    @Override
    public boolean isHidden() {
        return true;
    }
}
