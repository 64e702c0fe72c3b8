package io.usher.node.command;

import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.Subcommands;
import io.usher.node.cli.Version;
import io.usher.node.command.backup.SiteRestoreCommand;
import io.usher.node.command.leave.BrokerLeaveCommand;
import io.usher.node.command.leave.HostLeaveCommand;
import io.usher.node.command.leave.HostSealCommand;
import io.usher.node.command.local.ProcessStarters;
import io.usher.node.command.local.RecoverCommand;
import io.usher.node.command.setup.BrokerJoinCommand;
import io.usher.node.command.setup.HostJoinCommand;
import io.usher.node.command.setup.HostSetupCommand;
import io.usher.node.command.setup.SiteCreateCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The root of the command line. */
@Command(
        name = UsherCommand.NAME,
        description = "Usher is a connection broker for remote desktops and published applications.",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit codes:%n",
        footer = {
            "  usher cluster status",
            "  usher resource create writer --pool office --application libreoffice-writer",
            "  usher session list --user alice",
            "  usher explain --user alice",
            "",
            "Run 'usher COMMAND --help' for the details of a command. Commands connect to",
            "the site of 'usher login', or else to the broker on this machine. To choose",
            "other brokers, use --server or USHER_SERVER; if they serve several sites, add",
            "--site or USHER_SITE."
        })
final class UsherCommand extends CommandGroup implements CommandEnvironment.Provider, ProcessStarters.Provider {
    static final String NAME = "usher";

    private static final Map<String, Class<?>> SUBCOMMANDS = CommandCatalog.entries().stream()
            .collect(Collectors.toUnmodifiableMap(CommandCatalog.Entry::name, CommandCatalog.Entry::type));

    /** The top-level commands, in the order of the help. */
    static final List<String> NAMES =
            CommandCatalog.entries().stream().map(CommandCatalog.Entry::name).toList();

    /**
     * Verbs that set up this machine, listed first because a new administrator needs them first. Their nouns cannot
     * declare them: those are in the module {@code cli}, which knows only the API.
     */
    private static final Map<String, Class<?>> SETUP_VERBS =
            Map.of("site", SiteCreateCommand.class, "broker", BrokerJoinCommand.class, "host", HostJoinCommand.class);

    /** The other verbs that work on this machine, listed last. */
    private static final Map<String, List<Class<?>>> LOCAL_VERBS = Map.of(
            "site", List.of(SiteRestoreCommand.class, RecoverCommand.class),
            "broker", List.of(BrokerLeaveCommand.class),
            "host", List.of(HostSetupCommand.class, HostSealCommand.class, HostLeaveCommand.class));

    private final CommandEnvironment surroundings;
    private final ProcessStarters starters;

    UsherCommand(CommandEnvironment surroundings, ProcessStarters starters) {
        this.surroundings = surroundings;
        this.starters = starters;
    }

    static UsherCommand ofProcess() {
        return new UsherCommand(CommandEnvironment.ofProcess(), ProcessStarters.ofThisBuild());
    }

    @Override
    public CommandEnvironment surroundings() {
        return surroundings;
    }

    @Override
    public ProcessStarters starters() {
        return starters;
    }

    /**
     * Builds one of the commands in {@link #NAMES}.
     *
     * @param arguments those after its name. If they begin with a verb, the other verbs are left out
     */
    static CommandLine subcommand(String name, List<String> arguments) {
        Class<?> noun = Objects.requireNonNull(SUBCOMMANDS.get(name), name);
        List<Class<?>> verbs = new ArrayList<>();
        Optional.ofNullable(SETUP_VERBS.get(name)).ifPresent(verbs::add);
        verbs.addAll(declaredVerbs(noun));
        verbs.addAll(LOCAL_VERBS.getOrDefault(name, List.of()));
        return build(noun, verbs, arguments);
    }

    private static CommandLine build(Class<?> type, List<Class<?>> verbs, List<String> arguments) {
        CommandLine command = new CommandLine(type);
        for (Class<?> verb : verbs) {
            Command declared = Objects.requireNonNull(verb.getAnnotation(Command.class));
            if (!arguments.isEmpty() && declared.name().equals(arguments.get(0))) {
                return command.addSubcommand(build(verb, declaredVerbs(verb), arguments.subList(1, arguments.size())));
            }
        }
        verbs.forEach(verb -> command.addSubcommand(build(verb, declaredVerbs(verb), List.of())));
        return command;
    }

    private static List<Class<?>> declaredVerbs(Class<?> type) {
        Subcommands declared = type.getAnnotation(Subcommands.class);
        return declared == null ? List.of() : List.of(declared.value());
    }
}
