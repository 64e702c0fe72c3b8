package io.usher.node.command;

import io.usher.node.cli.authority.CaCommand;
import io.usher.node.cli.credential.CredentialCommand;
import io.usher.node.cli.host.ActionCommand;
import io.usher.node.cli.host.BindingCommand;
import io.usher.node.cli.host.HostCommand;
import io.usher.node.cli.host.PoolCommand;
import io.usher.node.cli.host.ScalingCommand;
import io.usher.node.cli.host.ScheduleCommand;
import io.usher.node.cli.host.WhatIfCommand;
import io.usher.node.cli.login.ConsoleCommand;
import io.usher.node.cli.login.LoginCommand;
import io.usher.node.cli.login.LogoutCommand;
import io.usher.node.cli.login.SecondFactorCommand;
import io.usher.node.cli.login.SignInCommand;
import io.usher.node.cli.login.SignOutCommand;
import io.usher.node.cli.report.ReportCommand;
import io.usher.node.cli.report.UserCommand;
import io.usher.node.cli.security.SecurityCommand;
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
import io.usher.node.cli.site.BrandingCommand;
import io.usher.node.cli.site.BrokerCommand;
import io.usher.node.cli.site.CertificateCommand;
import io.usher.node.cli.site.ClusterCommand;
import io.usher.node.cli.site.NotificationCommand;
import io.usher.node.cli.site.ReplayCommand;
import io.usher.node.cli.site.RoleCommand;
import io.usher.node.cli.site.SiteCommand;
import io.usher.node.cli.site.TokenCommand;
import io.usher.node.cli.watch.WatchCommand;
import io.usher.node.command.local.AgentCommand;
import io.usher.node.command.local.BackupCommand;
import io.usher.node.command.local.ConfigCommand;
import io.usher.node.command.local.GatewayCommand;
import io.usher.node.command.local.PkiCommand;
import io.usher.node.command.local.ServerCommand;
import java.util.List;

/** The top-level commands, in the groups and the order of {@code usher --help}. */
final class CommandCatalog {
    /**
     * A top-level command.
     *
     * @param summary its line in {@code usher --help}; at most 64 characters, so that it does not wrap
     */
    record Entry(String name, Class<?> type, String summary) {}

    /** The commands under one heading. */
    record Group(String title, List<Entry> entries) {
        Group {
            entries = List.copyOf(entries);
        }
    }

    static final List<Group> GROUPS = List.of(
            group(
                    "Setup",
                    new Entry("site", SiteCommand.class, "Create, configure, upgrade or recover a site"),
                    new Entry("broker", BrokerCommand.class, "Join, list, promote, replace or remove brokers"),
                    new Entry("host", HostCommand.class, "Join, list, drain or remove session hosts"),
                    new Entry("gateway", GatewayCommand.class, "Join or run a gateway, which serves the portal"),
                    new Entry("token", TokenCommand.class, "Create join tokens for machines and users"),
                    new Entry("login", LoginCommand.class, "Sign in to a site"),
                    new Entry("logout", LogoutCommand.class, "Remove your saved login"),
                    new Entry("console", ConsoleCommand.class, "Print a sign-in link for the web console")),
            group(
                    "Publishing",
                    new Entry("resource", ResourceCommand.class, "Publish desktops and applications"),
                    new Entry("pool", PoolCommand.class, "Manage pools of hosts and their load balancing"),
                    new Entry("folder", FolderCommand.class, "Organize resources in folders"),
                    new Entry("binding", BindingCommand.class, "Dedicate hosts to users or devices"),
                    new Entry("apply", ApplyCommand.class, "Apply settings from YAML or JSON files"),
                    new Entry("export", ExportCommand.class, "Print the settings as a file for 'usher apply'")),
            group(
                    "Session",
                    new Entry("session", SessionCommand.class, "List, message, disconnect or log off sessions"),
                    new Entry("action", ActionCommand.class, "Show the results of log-offs, messages and reboots"),
                    new Entry("queue", QueueCommand.class, "Show or cancel requests that wait for a seat"),
                    new Entry("assign", AssignCommand.class, "Request a session for a user, as a client does")),
            group(
                    "Operations",
                    new Entry("cluster", ClusterCommand.class, "Show the health of the brokers"),
                    new Entry("backup", BackupCommand.class, "Schedule, list, verify or restore backups"),
                    new Entry("schedule", ScheduleCommand.class, "Schedule maintenance of pools"),
                    new Entry("branding", BrandingCommand.class, "Set the portal's name, logo, color and notices"),
                    new Entry("notification", NotificationCommand.class, "Get notified of full pools and lost hosts"),
                    new Entry("scaling", ScalingCommand.class, "Show advice on adding or removing hosts")),
            group(
                    "Troubleshooting",
                    new Entry("explain", ExplainCommand.class, "Show why a user got a host or was refused"),
                    new Entry("decision", DecisionCommand.class, "List recent assignments and refusals"),
                    new Entry("watch", WatchCommand.class, "Follow changes to sessions, hosts or brokers"),
                    new Entry("what-if", WhatIfCommand.class, "Simulate logons, host failures or another method"),
                    new Entry("replay", ReplayCommand.class, "Replay past decisions with other pool settings")),
            group(
                    "Security",
                    new Entry("security", SecurityCommand.class, "Show or change the security settings"),
                    new Entry("role", RoleCommand.class, "Grant, revoke or list roles"),
                    new Entry("credential", CredentialCommand.class, "Give Prometheus or another program access"),
                    new Entry("report", ReportCommand.class, "Show who signed in, failed, or used which resource"),
                    new Entry("audit", AuditCommand.class, "Show who changed what, or revert a change"),
                    new Entry("user", UserCommand.class, "List users, or show why one cannot sign in"),
                    new Entry("second-factor", SecondFactorCommand.class, "Show and reset the second factors of users"),
                    new Entry("sign-in", SignInCommand.class, "List who is signed in, or unlock a user"),
                    new Entry("sign-out", SignOutCommand.class, "Sign a user out of the portal and the console"),
                    new Entry("ca", CaCommand.class, "Show or rotate the site's CA"),
                    new Entry("certificate", CertificateCommand.class, "Revoke host, gateway or user certificates")),
            group(
                    "Advanced",
                    new Entry("server", ServerCommand.class, "Run a broker in the foreground"),
                    new Entry("agent", AgentCommand.class, "Run a host's agent in the foreground"),
                    new Entry("config", ConfigCommand.class, "Generate, check or print configuration files"),
                    new Entry("pki", PkiCommand.class, "Manage a private CA for a manually configured site"),
                    new Entry(CompletionCommand.NAME, CompletionCommand.class, "Print a shell completion script")));

    private CommandCatalog() {}

    static List<Entry> entries() {
        return GROUPS.stream().flatMap(group -> group.entries().stream()).toList();
    }

    private static Group group(String title, Entry... entries) {
        return new Group(title, List.of(entries));
    }
}
