package io.usher.node.cli;

import io.usher.node.cli.host.ActionCommand;
import io.usher.node.cli.host.BindingCommand;
import io.usher.node.cli.host.HostCommand;
import io.usher.node.cli.host.PoolCommand;
import io.usher.node.cli.host.ScalingCommand;
import io.usher.node.cli.host.ScheduleCommand;
import io.usher.node.cli.host.WhatIfCommand;
import io.usher.node.cli.local.AgentCommand;
import io.usher.node.cli.local.ConfigCommand;
import io.usher.node.cli.local.GatewayCommand;
import io.usher.node.cli.local.PkiCommand;
import io.usher.node.cli.local.ServerCommand;
import io.usher.node.cli.login.ConsoleCommand;
import io.usher.node.cli.login.LoginCommand;
import io.usher.node.cli.login.LogoutCommand;
import io.usher.node.cli.login.SignOutCommand;
import io.usher.node.cli.session.AssignCommand;
import io.usher.node.cli.session.DecisionCommand;
import io.usher.node.cli.session.ExplainCommand;
import io.usher.node.cli.session.FolderCommand;
import io.usher.node.cli.session.QueueCommand;
import io.usher.node.cli.session.ResourceCommand;
import io.usher.node.cli.session.SessionCommand;
import io.usher.node.cli.settings.ApplyCommand;
import io.usher.node.cli.settings.ExportCommand;
import io.usher.node.cli.site.AuditCommand;
import io.usher.node.cli.site.BackupCommand;
import io.usher.node.cli.site.BrokerCommand;
import io.usher.node.cli.site.CertificateCommand;
import io.usher.node.cli.site.ClusterCommand;
import io.usher.node.cli.site.NotificationCommand;
import io.usher.node.cli.site.ReplayCommand;
import io.usher.node.cli.site.RoleCommand;
import io.usher.node.cli.site.SiteCommand;
import io.usher.node.cli.site.TokenCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import picocli.CommandLine.Command;

/** The root of the command line. */
@Command(
        name = UsherCommand.NAME,
        description = "Usher, a connection broker: it chooses the hosts on which users' desktops and applications run.",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit codes:%n",
        footer = {
            "  usher cluster status",
            "  usher pool create office",
            "  usher resource create desktop --kind desktop --pool office",
            "  usher assign --user alice desktop",
            "",
            "Name brokers with --server or USHER_SERVER, separated by commas. If they serve several sites, name the",
            "site with --site or USHER_SITE."
        })
public final class UsherCommand extends CommandGroup {
    static final String NAME = "usher";

    /** The commands below it, in the order of the help. */
    private static final Map<String, Supplier<Object>> SUBCOMMANDS = subcommands();

    static final List<String> NAMES = List.copyOf(SUBCOMMANDS.keySet());

    private final Surroundings surroundings;

    UsherCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    public Surroundings surroundings() {
        return surroundings;
    }

    /** Makes one of the commands by its name. They are made one by one, because each takes its time. */
    static Object subcommand(String name) {
        return Objects.requireNonNull(SUBCOMMANDS.get(name), name).get();
    }

    private static Map<String, Supplier<Object>> subcommands() {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("cluster", ClusterCommand::new);
        commands.put("site", SiteCommand::new);
        commands.put("apply", ApplyCommand::new);
        commands.put("export", ExportCommand::new);
        commands.put("broker", BrokerCommand::new);
        commands.put("role", RoleCommand::new);
        commands.put("token", TokenCommand::new);
        commands.put("certificate", CertificateCommand::new);
        commands.put("sign-out", SignOutCommand::new);
        commands.put("audit", AuditCommand::new);
        commands.put("pool", PoolCommand::new);
        commands.put("binding", BindingCommand::new);
        commands.put("queue", QueueCommand::new);
        commands.put("replay", ReplayCommand::new);
        commands.put("scaling", ScalingCommand::new);
        commands.put("schedule", ScheduleCommand::new);
        commands.put("notification", NotificationCommand::new);
        commands.put("host", HostCommand::new);
        commands.put("resource", ResourceCommand::new);
        commands.put("folder", FolderCommand::new);
        commands.put("session", SessionCommand::new);
        commands.put("action", ActionCommand::new);
        commands.put("assign", AssignCommand::new);
        commands.put("explain", ExplainCommand::new);
        commands.put("what-if", WhatIfCommand::new);
        commands.put("decision", DecisionCommand::new);
        commands.put("watch", WatchCommand::new);
        commands.put("backup", BackupCommand::new);
        addThoseOfThisMachine(commands);
        return commands;
    }

    private static void addThoseOfThisMachine(Map<String, Supplier<Object>> commands) {
        commands.put("server", ServerCommand::new);
        commands.put("agent", AgentCommand::new);
        commands.put("gateway", GatewayCommand::new);
        commands.put("config", ConfigCommand::new);
        commands.put("pki", PkiCommand::new);
        commands.put("login", LoginCommand::new);
        commands.put("logout", LogoutCommand::new);
        commands.put("console", ConsoleCommand::new);
        commands.put(CompletionCommand.NAME, CompletionCommand::new);
    }
}
