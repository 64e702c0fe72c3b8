package io.usher.node.agent.config;

import io.usher.node.config.Address;
import io.usher.node.config.option.ClientTlsOptions;
import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.telemetry.LogThreshold;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The options of {@code usher agent}, each declared once. */
final class AgentOptions {
    /** The kinds of sources. */
    enum SourceKind {
        XRDP,
        GNOME,
        LOGIND,
        UTMP,
        COMMAND,
        SIMULATE
    }

    static final Option<String> HOST_ID = Option.required(
            "host.id",
            OptionTypes.IDENTIFIER_TEXT,
            "h1",
            "Id of the host that this agent represents, unique within the site.");
    static final Option<String> HOST_POOL = Option.required(
            "host.pool",
            OptionTypes.IDENTIFIER_TEXT,
            "office",
            "Id of the pool that the host belongs to; the pool must exist.");
    static final Option<Address> HOST_ENDPOINT = Option.required(
            "host.endpoint",
            OptionTypes.ADDRESS,
            "h1.example:3389",
            "Address that clients connect to: the agent's RDP listener (door.listen), or the RDP server",
            "itself if the agent has no listener.");
    static final Option<Long> HOST_WEIGHT = Option.withDefault(
            "host.weight",
            OptionTypes.number(0, 10_000),
            0L,
            "Share of sessions relative to other hosts; 0 uses the pool's weight. Applies when the host",
            "first registers; change it later with 'usher host update'.");
    static final Option<List<String>> HOST_REBOOT = Option.optional(
            "host.reboot-command",
            OptionTypes.COMMAND,
            "['systemctl', 'reboot']",
            "Program that restarts this machine. Without it, 'usher host reboot' fails on this host.");
    static final Option<Long> HOST_MAX_SESSIONS = Option.withDefault(
            "host.max-sessions",
            OptionTypes.number(0, 100_000),
            0L,
            "Maximum number of sessions on the host; 0 uses the pool's limit. Applies when the host",
            "first registers.");

    static final Option<List<Address>> BROKERS = Option.withDefault(
            "brokers",
            new ListType<>(OptionTypes.ADDRESS),
            List.of(new Address("127.0.0.1", 7400)),
            "Brokers of the site. The agent connects to any of them and learns the addresses of the",
            "others from it. It saves them in tls.directory. Without one, list all brokers, so that a",
            "restarted agent finds one even if others are down.");
    static final Option<String> SITE = Option.optional(
            "site",
            OptionTypes.IDENTIFIER_TEXT,
            "branch",
            "Id of the site that this agent belongs to. Required if the brokers serve several sites.",
            "Brokers that do not serve this site refuse the agent.");
    static final ClientTlsOptions TLS = ClientTlsOptions.of(
            "agent", "Certificate chain of this agent, PEM. Required unless the brokers are on loopback.");

    static final Option<Address> DOOR_LISTEN = Option.optional(
            "door.listen",
            OptionTypes.ADDRESS,
            "0.0.0.0:3389",
            "Address of the agent's RDP listener. The agent checks each client's ticket before it",
            "connects the client to door.backend. Without this option, the agent redeems no tickets.");
    static final Option<Address> DOOR_BACKEND = Option.withDefault(
            "door.backend",
            OptionTypes.ADDRESS,
            new Address("127.0.0.1", 3390),
            "Address of the RDP server (such as xrdp) to which the agent's RDP listener forwards",
            "clients. Block all other access to it. Not used with the source gnome.");
    static final Option<Boolean> DOOR_WITHOUT_TLS = Option.withDefault(
            "door.allow-without-tls",
            OptionTypes.BOOLEAN,
            false,
            "Whether the agent's RDP listener also accepts clients without TLS. Only legacy RDP",
            "encryption protects their passwords and screens, and it can be broken in transit.");

    static final Option<SourceKind> SOURCE = Option.withDefault(
            "source",
            OptionTypes.choice("SOURCE", SourceKind.class),
            SourceKind.XRDP,
            "Where the agent finds sessions: xrdp (the xrdp on this machine), gnome (the GNOME desktops",
            "that it starts itself), logind (every logon that systemd-logind knows), utmp (logons on",
            "machines without logind), command (the programs in the commands options), or simulate",
            "(sessions that exist only in the agent, for testing).");
    static final Option<List<String>> COMMANDS_LIST = Option.optional(
            "commands.list",
            OptionTypes.COMMAND,
            "['/usr/local/bin/sessions', 'list']",
            "Program, with its arguments, that lists sessions for 'source: command'. It prints one JSON",
            "object per line: {\"key\":\"7\",\"user\":\"alice\",\"state\":\"active\"}. The state can also",
            "be \"idle\" (connected, without recent input) or \"disconnected\". Add \"unused\":true once",
            "the session's last application has closed, for --linger-timeout.");
    static final Option<List<String>> COMMANDS_END = Option.optional(
            "commands.end",
            OptionTypes.COMMAND,
            "['/usr/local/bin/sessions', 'end', '{key}']",
            "Program that logs a session off; {key} is replaced with the session's key.");
    static final Option<List<String>> COMMANDS_DISCONNECT = Option.optional(
            "commands.disconnect",
            OptionTypes.COMMAND,
            "['/usr/local/bin/sessions', 'disconnect', '{key}']",
            "Program that disconnects the client of a session; the session keeps running.");
    static final Option<List<String>> COMMANDS_RESET = Option.optional(
            "commands.reset",
            OptionTypes.COMMAND,
            "['/usr/local/bin/sessions', 'kill', '{key}']",
            "Program that ends a session by force. Without it, 'usher session reset' fails on this",
            "host.");
    static final Option<List<String>> COMMANDS_MESSAGE = Option.optional(
            "commands.message",
            OptionTypes.COMMAND,
            "['/usr/local/bin/sessions', 'tell', '{key}', '{title}', '{text}']",
            "Program that shows {title} and {text} to the user of a session. Without it,",
            "'usher session message' fails on this host.");
    static final Option<Duration> COMMANDS_TIMEOUT = Option.withDefault(
            "commands.time-limit",
            OptionTypes.duration(Duration.ofMillis(100), Duration.ofMinutes(1)),
            Duration.ofSeconds(5),
            "Time limit for each run of a program in the commands options.");
    static final Option<Long> SIMULATE_HOSTS = Option.withDefault(
            "simulate.hosts",
            OptionTypes.number(1, 9999),
            1L,
            "Number of hosts that this process simulates. With more than one, their ids are host.id",
            "followed by -1, -2 and so on; all share one endpoint, which must be on loopback.");

    static final Option<List<String>> COUNTERS_PROGRAM = Option.optional(
            "counters.program",
            OptionTypes.COMMAND,
            "['/usr/local/bin/counters']",
            "Program that prints one JSON object with up to 8 custom load counters, each from 0 to 1000",
            "permille in use: {\"disk\":430,\"licences\":900}. A pool uses the counters selected with",
            "'usher pool update --custom-counters'.");
    static final Option<Duration> COUNTERS_INTERVAL = Option.withDefault(
            "counters.interval",
            OptionTypes.duration(Duration.ofSeconds(1), Duration.ofMinutes(5)),
            Duration.ofSeconds(10),
            "How often counters.program runs.");

    static final Option<List<String>> HEALTH_PROGRAM = Option.optional(
            "health.program",
            OptionTypes.COMMAND,
            "['/usr/local/bin/check-host']",
            "Program that has to exit with 0 within 10 seconds. Otherwise the host is unhealthy and",
            "gets no new sessions, and administrators see the first line of its output.");
    static final Option<Duration> HEALTH_INTERVAL = Option.withDefault(
            "health.interval",
            OptionTypes.duration(Duration.ofSeconds(2), Duration.ofHours(1)),
            Duration.ofSeconds(30),
            "How often health.program runs, and the RDP server and the session manager are probed. A",
            "failed check or logon, or a restart of xrdp, runs them sooner.");
    static final Option<List<Path>> HEALTH_DIRECTORIES = Option.optional(
            "health.directories",
            new ListType<>(OptionTypes.DIRECTORY),
            "['/home', '/tmp']",
            "Directories whose file systems have to be mounted, respond, be writable and have free",
            "space. All but those named tmp count as holding home folders. The default is /home and",
            "/tmp with the sources xrdp and gnome, and none otherwise.");
    static final Option<Long> HEALTH_MIN_FREE = Option.withDefault(
            "health.min-free",
            OptionTypes.bytes(0, 1L << 40),
            16L << 20,
            "Free space that each of health.directories needs.");

    static final Option<Boolean> END_OUTSIDE_LEASE = Option.withDefault(
            "sessions.end-outside-lease",
            OptionTypes.BOOLEAN,
            false,
            "Whether the agent ends all sessions of the host by force when the host's lease expires",
            "because no broker answers; unsaved work is lost. Only this option guarantees that a user",
            "has at most one running session while a host is cut off. It has no effect while the agent",
            "is down: let a supervisor restart the agent at once.");

    static final Option<Boolean> CHECK_PASSWORDS = Option.withDefault(
            "logon.check-passwords",
            OptionTypes.BOOLEAN,
            true,
            "Whether this host checks the passwords of users who sign in to a portal with their host",
            "account. The host sees those passwords, and the portal trusts its answer.");
    static final Option<String> PAM_SERVICE = Option.withDefault(
            "logon.pam-service",
            OptionTypes.IDENTIFIER_TEXT,
            "xrdp-sesman",
            "PAM service (a file in /etc/pam.d) that checks passwords for portals. Use the same one as",
            "the RDP server. With the source gnome, the default is usher-desktop.");
    static final Option<Boolean> REUSE_PASSWORD = Option.withDefault(
            "logon.reuse-password",
            OptionTypes.BOOLEAN,
            true,
            "Whether a new desktop gets the password that the user typed at the portal, which Kerberos",
            "and keyrings need. Turn it off if passwords contain a one-time code.");

    static final Option<LogThreshold> LOG_LEVEL = Option.withDefault(
            "log.level",
            OptionTypes.LOG_LEVEL,
            LogThreshold.INFO,
            "Log level: off, error, warn, info, debug or trace. The log goes to standard error.");

    static final List<Option<?>> ALL = List.of(
            HOST_ID,
            HOST_POOL,
            HOST_ENDPOINT,
            HOST_WEIGHT,
            HOST_MAX_SESSIONS,
            HOST_REBOOT,
            BROKERS,
            SITE,
            TLS.directory(),
            TLS.certificate(),
            TLS.key(),
            TLS.authorities(),
            DOOR_LISTEN,
            DOOR_BACKEND,
            DOOR_WITHOUT_TLS,
            SOURCE,
            COMMANDS_LIST,
            COMMANDS_END,
            COMMANDS_DISCONNECT,
            COMMANDS_RESET,
            COMMANDS_MESSAGE,
            COMMANDS_TIMEOUT,
            SIMULATE_HOSTS,
            COUNTERS_PROGRAM,
            COUNTERS_INTERVAL,
            HEALTH_PROGRAM,
            HEALTH_INTERVAL,
            HEALTH_DIRECTORIES,
            HEALTH_MIN_FREE,
            END_OUTSIDE_LEASE,
            CHECK_PASSWORDS,
            PAM_SERVICE,
            REUSE_PASSWORD,
            LOG_LEVEL);

    private AgentOptions() {}
}
