package io.usher.node.command;

import io.usher.node.cli.CommandEnvironment;
import io.usher.node.cli.CommandGroup;
import io.usher.node.cli.Version;
import io.usher.node.command.backup.SiteRestoreCommand;
import io.usher.node.command.leave.BrokerLeaveCommand;
import io.usher.node.command.leave.HostLeaveCommand;
import io.usher.node.command.local.ProcessStarters;
import io.usher.node.command.local.RecoverCommand;
import io.usher.node.command.setup.BrokerJoinCommand;
import io.usher.node.command.setup.HostJoinCommand;
import io.usher.node.command.setup.HostSetupCommand;
import io.usher.node.command.setup.SiteCreateCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
            "host", List.of(HostSetupCommand.class, HostLeaveCommand.class));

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

    /** Builds one of the commands in {@link #NAMES}, with its verbs. */
    static CommandLine subcommand(String name) {
        CommandLine command = new CommandLine(Objects.requireNonNull(SUBCOMMANDS.get(name), name));
        Class<?> setup = SETUP_VERBS.get(name);
        if (setup != null) {
            addFirst(command, setup);
        }
        LOCAL_VERBS.getOrDefault(name, List.of()).forEach(command::addSubcommand);
        return command;
    }

    /** Picocli lists subcommands in the order in which they were added, and can only append. */
    private static void addFirst(CommandLine noun, Class<?> verb) {
        Map<String, CommandLine> others = new LinkedHashMap<>(noun.getSubcommands());
        others.keySet().forEach(noun.getCommandSpec()::removeSubcommand);
        noun.addSubcommand(verb);
        others.forEach(noun::addSubcommand);
    }
}
