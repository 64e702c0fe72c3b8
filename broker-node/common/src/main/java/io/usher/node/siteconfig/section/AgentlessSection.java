package io.usher.node.siteconfig.section;

import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import java.util.List;
import java.util.Set;

/** How gateways proxy agentless hosts. */
public final class AgentlessSection implements ConfigSection {
    public static final ConfigKey<Long> PORT = ConfigKey.of(
            "Gateway port",
            Option.optional(
                    "agentless-hosts.port",
                    OptionTypes.number(1, 65_535),
                    "3391",
                    "Port that each gateway opens for connections to agentless hosts. The other gateways must",
                    "reach it. Changing it interrupts those connections."));
    public static final ConfigKey<String> CA = ConfigKey.certificates(
            "CA certificates",
            "agentless-hosts.ca",
            "CA certificates (PEM). A host's certificate from one of them is trusted. Any other, even its first, needs"
                    + " 'usher host trust'.");
    public static final ConfigKey<Long> CHECK_PORT = ConfigKey.of(
                    "Agent check port",
                    Option.optional(
                            "agentless-hosts.check-port",
                            OptionTypes.number(1, 65_535),
                            "3333",
                            "Port on which agentless hosts report their load in HAProxy's agent-check protocol. For a",
                            "host that does not answer there, only its sessions count."))
            .advanced();

    @Override
    public String id() {
        return "agentless-hosts";
    }

    @Override
    public String title() {
        return "Agentless hosts";
    }

    @Override
    public String help() {
        return "Gateways relay the connections to Windows and other hosts without an agent, once a port is set.";
    }

    @Override
    public Set<ConfigSection.Reader> readers() {
        return Set.of(ConfigSection.Reader.GATEWAYS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(PORT, CA, CHECK_PORT);
    }

    @Override
    public void check(ConfigValues values, ConfigProblems problems) {
        keys().forEach(key -> problems.needs(key, PORT));
    }
}
