package io.usher.node.siteconfig.section;

import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigSection;
import java.util.List;
import java.util.Set;

/** Whether portals check passwords on the hosts. */
public final class HostAccountsSection implements ConfigSection {
    public static final ConfigKey<Boolean> ENABLED = ConfigKey.of(
            "Allow host accounts",
            Option.optional(
                    "sign-in.host-accounts",
                    OptionTypes.BOOLEAN,
                    "true",
                    "Whether users can sign in with their accounts on the session hosts, verified through PAM.",
                    "Default: true until a directory or OpenID Connect is configured. Once they are off, only",
                    "true turns them on again."));

    @Override
    public String id() {
        return "sign-in.host-accounts";
    }

    @Override
    public String title() {
        return "Host accounts";
    }

    @Override
    public String help() {
        return "Users sign in with their accounts on Linux hosts.";
    }

    @Override
    public Set<ConfigSection.Reader> readers() {
        return Set.of(ConfigSection.Reader.PORTALS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(ENABLED);
    }
}
