package io.usher.node.agent.config;

import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.Configuration;
import io.usher.node.config.option.Loaded;
import io.usher.node.config.option.MachineChecks;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OwnCertificates;
import io.usher.node.config.option.Settings;
import io.usher.node.config.option.SettingsReader;
import io.usher.node.config.option.Sources;
import io.usher.node.config.option.ValueOrigin;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The configuration of an agent. Stateless. */
public final class AgentConfiguration implements Configuration<AgentConfig> {

    @Override
    public String command() {
        return "agent";
    }

    @Override
    public List<Option<?>> options() {
        return AgentOptions.ALL;
    }

    @Override
    public List<Loaded<AgentConfig>> loadAll(List<Sources> sources) {
        ConfigErrors complaints = new ConfigErrors();
        if (sources.size() > 1) {
            complaints.add(
                    new ValueOrigin(ValueOrigin.Source.FLAG, "--config"),
                    "expected one file for an agent, found " + sources.size() + "; run one process for each host");
        }
        Settings settings =
                OwnCertificates.of(AgentOptions.TLS, new SettingsReader(options(), sources.get(0), complaints).read());
        if (!complaints.isUnreadable()) {
            new AgentChecks(settings, complaints).run();
        }
        complaints.throwIfAny(command());
        return List.of(new Loaded<>(config(settings), settings));
    }

    @Override
    public void checkMachine(Settings settings, MachineChecks machine) {
        machine.certificate(AgentOptions.TLS.certificate(), AgentOptions.TLS.key());
        machine.authorities(AgentOptions.TLS.authorities());
        machine.address(AgentOptions.DOOR_LISTEN);
        machine.program(AgentOptions.HOST_REBOOT);
        machine.program(AgentOptions.COUNTERS_PROGRAM);
        machine.program(AgentOptions.HEALTH_PROGRAM);
        if (settings.get(AgentOptions.SOURCE) == AgentOptions.SourceKind.COMMAND) {
            List.of(
                            AgentOptions.COMMANDS_LIST,
                            AgentOptions.COMMANDS_END,
                            AgentOptions.COMMANDS_DISCONNECT,
                            AgentOptions.COMMANDS_RESET,
                            AgentOptions.COMMANDS_MESSAGE)
                    .forEach(machine::program);
        }
    }

    private static AgentConfig config(Settings settings) {
        return new AgentConfig(
                new AgentConfig.Host(
                        settings.get(AgentOptions.HOST_ID),
                        settings.get(AgentOptions.HOST_POOL),
                        settings.get(AgentOptions.HOST_ENDPOINT),
                        Math.toIntExact(settings.get(AgentOptions.HOST_WEIGHT)),
                        Math.toIntExact(settings.get(AgentOptions.HOST_MAX_SESSIONS)),
                        settings.find(AgentOptions.HOST_REBOOT).orElse(List.of())),
                settings.get(AgentOptions.BROKERS),
                settings.find(AgentOptions.SITE),
                AgentOptions.TLS.in(settings),
                settings.find(AgentOptions.DOOR_LISTEN)
                        .map(listen -> new AgentConfig.Door(
                                listen,
                                settings.get(AgentOptions.DOOR_BACKEND),
                                settings.get(AgentOptions.DOOR_WITHOUT_TLS))),
                source(settings),
                settings.find(AgentOptions.COUNTERS_PROGRAM)
                        .map(program ->
                                new AgentConfig.OwnCounters(program, settings.get(AgentOptions.COUNTERS_INTERVAL))),
                settings.get(AgentOptions.END_OUTSIDE_LEASE),
                new AgentConfig.Logon(
                        settings.get(AgentOptions.CHECK_PASSWORDS),
                        pamService(settings),
                        settings.get(AgentOptions.REUSE_PASSWORD)),
                health(settings),
                settings.get(AgentOptions.LOG_LEVEL));
    }

    private static String pamService(Settings settings) {
        return isGnome(settings) && !settings.isGiven(AgentOptions.PAM_SERVICE)
                ? AgentConfig.Source.Gnome.PAM_SERVICE
                : settings.get(AgentOptions.PAM_SERVICE);
    }

    private static boolean isGnome(Settings settings) {
        return settings.get(AgentOptions.SOURCE) == AgentOptions.SourceKind.GNOME;
    }

    private static AgentConfig.Health health(Settings settings) {
        boolean hasDesktops = isGnome(settings) || settings.get(AgentOptions.SOURCE) == AgentOptions.SourceKind.XRDP;
        return new AgentConfig.Health(
                settings.get(AgentOptions.HEALTH_INTERVAL),
                settings.find(AgentOptions.HEALTH_DIRECTORIES)
                        .orElse(hasDesktops ? List.of(Path.of("/home"), Path.of("/tmp")) : List.of()),
                settings.get(AgentOptions.HEALTH_MIN_FREE),
                settings.find(AgentOptions.HEALTH_PROGRAM));
    }

    /** Programs that the source does not run. They must not keep an agent from starting that ran without them. */
    @Override
    public List<String> doubts(Settings settings) {
        AgentOptions.SourceKind source = settings.get(AgentOptions.SOURCE);
        if (source == AgentOptions.SourceKind.COMMAND) {
            return List.of();
        }
        return Stream.of(
                        AgentOptions.COMMANDS_LIST,
                        AgentOptions.COMMANDS_END,
                        AgentOptions.COMMANDS_DISCONNECT,
                        AgentOptions.COMMANDS_RESET,
                        AgentOptions.COMMANDS_MESSAGE)
                .filter(settings::isGiven)
                .map(option -> option.key() + " has no effect with source: "
                        + AgentOptions.SOURCE.type().write(source) + "; did you mean source: command?")
                .toList();
    }

    private static AgentConfig.Source source(Settings settings) {
        return switch (settings.get(AgentOptions.SOURCE)) {
            case XRDP -> new AgentConfig.Source.Xrdp();
            case GNOME -> new AgentConfig.Source.Gnome();
            case LOGIND -> new AgentConfig.Source.Logind();
            case UTMP -> new AgentConfig.Source.Utmp();
            case COMMAND ->
                new AgentConfig.Source.Command(
                        settings.get(AgentOptions.COMMANDS_LIST),
                        settings.get(AgentOptions.COMMANDS_END),
                        settings.get(AgentOptions.COMMANDS_DISCONNECT),
                        settings.find(AgentOptions.COMMANDS_RESET).orElse(List.of()),
                        settings.find(AgentOptions.COMMANDS_MESSAGE).orElse(List.of()),
                        settings.get(AgentOptions.COMMANDS_TIMEOUT));
            case SIMULATE ->
                new AgentConfig.Source.Simulate(Math.toIntExact(settings.get(AgentOptions.SIMULATE_HOSTS)));
        };
    }
}
