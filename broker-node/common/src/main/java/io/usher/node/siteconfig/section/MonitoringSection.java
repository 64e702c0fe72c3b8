package io.usher.node.siteconfig.section;

import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigSection;
import java.util.List;
import java.util.Set;

/** The port on which all brokers serve metrics. */
public final class MonitoringSection implements ConfigSection {

    public static final int STANDARD_PORT = 7480;

    public static final ConfigKey<Long> PORT = ConfigKey.of(
            "Port",
            Option.optional(
                    "monitoring.port",
                    OptionTypes.number(1_024, 65_535),
                    Integer.toString(STANDARD_PORT),
                    "Port for Prometheus metrics, on the address of each broker's API. Callers need a certificate",
                    "with read access, as from 'usher credential create NAME --prometheus'."));

    @Override
    public String id() {
        return "monitoring";
    }

    @Override
    public String title() {
        return "Metrics";
    }

    @Override
    public String help() {
        return "Opens the brokers' metrics port for Prometheus.";
    }

    @Override
    public Set<ConfigSection.Reader> readers() {
        return Set.of(ConfigSection.Reader.BROKERS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(PORT);
    }
}
