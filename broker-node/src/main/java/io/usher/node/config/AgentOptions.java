package io.usher.node.config;

import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.telemetry.LogThreshold;
import java.time.Duration;
import java.util.List;

/** The options of {@code usher agent}, each declared once. */
final class AgentOptions {
    /** The kinds of sources. */
    enum SourceKind {
        XRDP,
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
            "Address that clients connect to: the door, or the session host if there is no door.");
    static final Option<Long> HOST_WEIGHT = Option.usually(
            "host.weight",
            OptionTypes.number(0, 10_000),
            0L,
            "Share of sessions relative to other hosts; 0 for the pool's weight. Applies when the host",
            "first registers; change it later with 'usher host update'.");
    static final Option<List<String>> HOST_REBOOT = Option.optional(
            "host.reboot-command",
            OptionTypes.COMMAND,
            "['systemctl', 'reboot']",
            "Program that restarts this machine. Without it, 'usher host reboot' fails on this host.");
    static final Option<Long> HOST_MAX_SESSIONS = Option.usually(
            "host.max-sessions",
            OptionTypes.number(0, 100_000),
            0L,
            "Seats of the host; 0 for the pool's number. Applies when the host first registers.");

    static final Option<List<Address>> BROKERS = Option.usually(
            "brokers",
            new ListType<>(OptionTypes.ADDRESS),
            List.of(new Address("127.0.0.1", 7400)),
            "Brokers of the site. The agent connects to any of them and learns the addresses of the",
            "others from it. It keeps those in memory only, so list all brokers: after a restart, the",
            "agent then finds one even if others are down.");
    static final Option<String> SITE = Option.optional(
            "site",
            OptionTypes.IDENTIFIER_TEXT,
            "branch",
            "Id of the site that this agent belongs to. Required if the brokers serve several sites.",
            "Brokers that do not serve this site refuse the agent.");
    static final ClientTlsOptions TLS =
            ClientTlsOptions.of("agent", "Certificate chain of this agent, PEM. Brokers beyond loopback require TLS.");

    static final Option<Address> DOOR_LISTEN = Option.optional(
            "door.listen",
            OptionTypes.ADDRESS,
            "0.0.0.0:3389",
            "Address where the agent accepts clients. It checks the ticket of each client before it",
            "connects the client to the session host. Without a door, the agent redeems no tickets.");
    static final Option<Address> DOOR_BACKEND = Option.usually(
            "door.backend",
            OptionTypes.ADDRESS,
            new Address("127.0.0.1", 3390),
            "The session host behind the door. Block all other access to it.");
    static final Option<Boolean> DOOR_WITHOUT_TLS = Option.usually(
            "door.allow-without-tls",
            OptionTypes.BOOLEAN,
            false,
            "Whether clients without TLS are accepted, too. Only the old encryption of RDP protects",
            "their passwords and screens, and it can be broken in transit.");

    static final Option<SourceKind> SOURCE = Option.usually(
            "source",
            OptionTypes.choice("SOURCE", SourceKind.class),
            SourceKind.XRDP,
            "Where the agent finds sessions: xrdp of this machine; logind, every logon that",
            "systemd-logind knows; utmp, the same where logind does not run; command, the programs",
            "below; or simulate, sessions that exist only in the agent, for trying things out.");
    static final Option<List<String>> COMMANDS_LIST = Option.optional(
            "commands.list",
            OptionTypes.COMMAND,
            "['/usr/local/bin/sessions', 'list']",
            "Program with its arguments that prints one JSON object a line for each session:",
            "{\"key\":\"7\",\"user\":\"alice\",\"state\":\"active\"}, or \"idle\" (connected, without input",
            "for a while), or \"disconnected\". Add \"unused\":true once the last application in it",
            "was closed, for --linger-timeout.");
    static final Option<List<String>> COMMANDS_END = Option.optional(
            "commands.end",
            OptionTypes.COMMAND,
            "['/usr/local/bin/sessions', 'end', '{key}']",
            "Program that ends a session; {key} stands for the session's key.");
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
    static final Option<Duration> COMMANDS_TIMEOUT = Option.usually(
            "commands.time-limit",
            OptionTypes.duration(Duration.ofMillis(100), Duration.ofMinutes(1)),
            Duration.ofSeconds(5),
            "Time limit for one run of a program.");
    static final Option<Long> SIMULATE_HOSTS = Option.usually(
            "simulate.hosts",
            OptionTypes.number(1, 9999),
            1L,
            "Number of hosts that this process simulates. With more than one, their ids are host.id",
            "followed by -1, -2 and so on; all share one endpoint, which must be on loopback.");

    static final Option<List<String>> COUNTERS_PROGRAM = Option.optional(
            "counters.program",
            OptionTypes.COMMAND,
            "['/usr/local/bin/counters']",
            "Program that prints one JSON object with up to 8 counters of your own, each 0 to 1000",
            "permille in use: {\"disk\":430,\"licences\":900}. Pools count those that",
            "'usher pool update --custom-counters' names.");
    static final Option<Duration> COUNTERS_INTERVAL = Option.usually(
            "counters.interval",
            OptionTypes.duration(Duration.ofSeconds(1), Duration.ofMinutes(5)),
            Duration.ofSeconds(10),
            "How often counters.program runs.");

    static final Option<Boolean> END_OUTSIDE_LEASE = Option.usually(
            "sessions.end-outside-lease",
            OptionTypes.BOOLEAN,
            false,
            "Whether the agent ends all sessions of the host by force when the host's lease expires",
            "because no broker answers; unsaved work is lost. Only this option guarantees that a user",
            "has at most one running session while a host is cut off. It has no effect while the agent",
            "is down: let a supervisor restart the agent at once.");

    static final Option<Boolean> CHECK_PASSWORDS = Option.usually(
            "logon.check-passwords",
            OptionTypes.BOOLEAN,
            true,
            "Whether this host checks the passwords of people who sign in at a portal with their host",
            "account. It sees those passwords, and the portal trusts its verdict.");
    static final Option<String> PAM_SERVICE = Option.usually(
            "logon.pam-service",
            OptionTypes.IDENTIFIER_TEXT,
            "xrdp-sesman",
            "The file in /etc/pam.d that checks those passwords: that of the session host.");

    static final Option<LogThreshold> LOG_LEVEL = Option.usually(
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
            END_OUTSIDE_LEASE,
            CHECK_PASSWORDS,
            PAM_SERVICE,
            LOG_LEVEL);

    private AgentOptions() {}
}
