package io.usher.node.siteconfig.section;

import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import java.util.List;
import java.util.Set;

/** How gateways read windows_exporter. */
public final class ExporterSection implements ConfigSection {
    public static final ConfigKey<List<String>> POOLS = ConfigKey.of(
            "Pools",
            Option.optional(
                    "windows-exporter.pools",
                    new ListType<>(OptionTypes.IDENTIFIER_TEXT),
                    "[windows]",
                    "Pools whose agentless hosts report their sessions and load with windows_exporter. It needs",
                    "HTTPS and the collectors cpu, memory and terminal_services."));
    public static final ConfigKey<String> CA = ConfigKey.certificates(
            "CA certificates", "windows-exporter.ca", "CA certificates for verifying windows_exporter (PEM).");
    public static final ConfigKey<String> USER = ConfigKey.of(
            "User",
            Option.withDefault(
                    "windows-exporter.user",
                    OptionTypes.text(
                            "NAME", "a user name without a colon", name -> !name.isBlank() && !name.contains(":")),
                    "usher",
                    "User name for the basic authentication of windows_exporter."));
    public static final ConfigKey<Long> PORT = ConfigKey.of(
                    "Port",
                    Option.withDefault(
                            "windows-exporter.port",
                            OptionTypes.number(1, 65_535),
                            9182L,
                            "Port of windows_exporter on the hosts."))
            .advanced();
    public static final ConfigKey<String> PASSWORD = ConfigKey.text(
                    "Password", "windows-exporter.password", "Password of that user. Omit it for no authentication.")
            .secret(CA, PORT);

    @Override
    public String id() {
        return "windows-exporter";
    }

    @Override
    public String title() {
        return "Windows exporter";
    }

    @Override
    public String help() {
        return "Gateways read the sessions and the load of agentless hosts from windows_exporter.";
    }

    @Override
    public Set<ConfigSection.Reader> readers() {
        return Set.of(ConfigSection.Reader.GATEWAYS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(POOLS, CA, USER, PASSWORD, PORT);
    }

    @Override
    public void check(ConfigValues values, ConfigProblems problems) {
        keys().forEach(key -> problems.needs(key, POOLS, CA));
    }
}
