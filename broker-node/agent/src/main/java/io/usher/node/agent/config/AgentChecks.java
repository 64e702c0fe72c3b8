package io.usher.node.agent.config;

import io.usher.node.config.Address;
import io.usher.node.config.option.Checks;
import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OwnCertificates;
import io.usher.node.config.option.Settings;
import java.util.List;

/** Checks the values of an agent's configuration against each other. Values that are invalid alone are skipped. */
final class AgentChecks {
    private static final String KEY_PLACE = "{key}";

    private final Settings settings;
    private final ConfigErrors complaints;
    private final Checks checks;

    AgentChecks(Settings settings, ConfigErrors complaints) {
        this.settings = settings;
        this.complaints = complaints;
        this.checks = new Checks(settings, complaints);
    }

    void run() {
        OwnCertificates.requireAlone(settings, complaints, AgentOptions.TLS.directory(), AgentOptions.TLS.all());
        checks.brokers(AgentOptions.BROKERS, AgentOptions.TLS.all());
        endpoint();
        if (isSource(AgentOptions.SourceKind.COMMAND)) {
            commands();
        }
        if (isSource(AgentOptions.SourceKind.GNOME) && !settings.isGiven(AgentOptions.DOOR_LISTEN)) {
            complaints.missing(AgentOptions.DOOR_LISTEN.key(), "source 'gnome' requires it, for example 0.0.0.0:3389");
        }
        endOutsideLease();
        for (Option<List<String>> program : List.of(AgentOptions.COUNTERS_PROGRAM, AgentOptions.HEALTH_PROGRAM)) {
            settings.find(program)
                    .filter(List::isEmpty)
                    .ifPresent(empty -> complaints.add(settings.place(program), program.key(), "a program", "none"));
        }
    }

    private void endOutsideLease() {
        Option<Boolean> option = AgentOptions.END_OUTSIDE_LEASE;
        boolean isSimulated =
                settings.find(AgentOptions.SOURCE).stream().anyMatch(AgentOptions.SourceKind.SIMULATE::equals);
        if (isSimulated && settings.find(option).orElse(false)) {
            complaints.add(
                    settings.place(option), option.key(), "false, since simulated hosts end no sessions", "'true'");
        }
    }

    private boolean isSource(AgentOptions.SourceKind kind) {
        return settings.find(AgentOptions.SOURCE).stream().anyMatch(kind::equals);
    }

    private void endpoint() {
        settings.find(AgentOptions.HOST_ENDPOINT)
                .filter(endpoint -> isSource(AgentOptions.SourceKind.SIMULATE) && !endpoint.isLoopback())
                .ifPresent(endpoint -> complaints.add(
                        settings.place(AgentOptions.HOST_ENDPOINT),
                        AgentOptions.HOST_ENDPOINT.key(),
                        "a loopback address, since simulated hosts are for this machine only",
                        "'" + endpoint + "'"));
        settings.find(AgentOptions.HOST_ENDPOINT)
                .filter(Address::isWildcard)
                .ifPresent(endpoint -> complaints.add(
                        settings.place(AgentOptions.HOST_ENDPOINT),
                        AgentOptions.HOST_ENDPOINT.key(),
                        "an address that clients can connect to",
                        "'" + endpoint + "'"));
    }

    private void commands() {
        for (Option<List<String>> option :
                List.of(AgentOptions.COMMANDS_LIST, AgentOptions.COMMANDS_END, AgentOptions.COMMANDS_DISCONNECT)) {
            if (!settings.isGiven(option)) {
                complaints.missing(option.key(), "source 'command' requires it, for example " + option.example());
            }
            settings.find(option)
                    .filter(List::isEmpty)
                    .ifPresent(empty -> complaints.add(settings.place(option), option.key(), "a program", "none"));
        }
        for (Option<List<String>> option : List.of(
                AgentOptions.COMMANDS_END,
                AgentOptions.COMMANDS_DISCONNECT,
                AgentOptions.COMMANDS_RESET,
                AgentOptions.COMMANDS_MESSAGE)) {
            settings.find(option)
                    .filter(command -> !command.contains(KEY_PLACE))
                    .ifPresent(command -> complaints.add(
                            settings.place(option),
                            option.key(),
                            "the argument " + KEY_PLACE + ", which is replaced with the session key",
                            option.type().write(command)));
        }
    }
}
