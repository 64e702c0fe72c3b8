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
import picocli.CommandLine;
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
    private static final Map<String, Class<?>> SUBCOMMANDS = subcommands();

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
        try {
            return CommandLine.defaultFactory().create(Objects.requireNonNull(SUBCOMMANDS.get(name), name));
        } catch (Exception e) {
            throw new IllegalStateException("cannot make the command " + name, e);
        }
    }

    private static Map<String, Class<?>> subcommands() {
        Map<String, Class<?>> commands = new LinkedHashMap<>();
        commands.put("cluster", ClusterCommand.class);
        commands.put("site", SiteCommand.class);
        commands.put("apply", ApplyCommand.class);
        commands.put("export", ExportCommand.class);
        commands.put("broker", BrokerCommand.class);
        commands.put("role", RoleCommand.class);
        commands.put("token", TokenCommand.class);
        commands.put("certificate", CertificateCommand.class);
        commands.put("sign-out", SignOutCommand.class);
        commands.put("audit", AuditCommand.class);
        commands.put("pool", PoolCommand.class);
        commands.put("binding", BindingCommand.class);
        commands.put("queue", QueueCommand.class);
        commands.put("replay", ReplayCommand.class);
        commands.put("scaling", ScalingCommand.class);
        commands.put("schedule", ScheduleCommand.class);
        commands.put("notification", NotificationCommand.class);
        commands.put("host", HostCommand.class);
        commands.put("resource", ResourceCommand.class);
        commands.put("folder", FolderCommand.class);
        commands.put("session", SessionCommand.class);
        commands.put("action", ActionCommand.class);
        commands.put("assign", AssignCommand.class);
        commands.put("explain", ExplainCommand.class);
        commands.put("what-if", WhatIfCommand.class);
        commands.put("decision", DecisionCommand.class);
        commands.put("watch", WatchCommand.class);
        commands.put("backup", BackupCommand.class);
        addThoseOfThisMachine(commands);
        return commands;
    }

    private static void addThoseOfThisMachine(Map<String, Class<?>> commands) {
        commands.put("server", ServerCommand.class);
        commands.put("agent", AgentCommand.class);
        commands.put("gateway", GatewayCommand.class);
        commands.put("config", ConfigCommand.class);
        commands.put("pki", PkiCommand.class);
        commands.put("login", LoginCommand.class);
        commands.put("logout", LogoutCommand.class);
        commands.put("console", ConsoleCommand.class);
        commands.put(CompletionCommand.NAME, CompletionCommand.class);
    }
}
