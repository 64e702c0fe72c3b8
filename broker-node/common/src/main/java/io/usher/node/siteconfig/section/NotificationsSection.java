package io.usher.node.siteconfig.section;

import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigSection;
import java.util.List;
import java.util.Set;

/** Whether the site's conditions are sent without a rule. */
public final class NotificationsSection implements ConfigSection {
    public static final ConfigKey<Boolean> CONDITIONS = ConfigKey.of(
            "Send lasting problems",
            Option.optional(
                    "notifications.conditions",
                    OptionTypes.BOOLEAN,
                    "true",
                    "Whether problems that 'usher cluster status' shows are sent to the notification targets if they",
                    "last. 'usher site create' turns it on; otherwise it is off by default."));

    @Override
    public String id() {
        return "notifications";
    }

    @Override
    public String title() {
        return "Problem notifications";
    }

    @Override
    public String help() {
        return "Sends the problems on Overview by email or webhook, without a rule.";
    }

    @Override
    public Set<ConfigSection.Reader> readers() {
        return Set.of(ConfigSection.Reader.BROKERS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(CONDITIONS);
    }
}
