package io.usher.node.broker.config;

import io.usher.node.config.Address;
import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.power.DriverSettings;
import io.usher.node.telemetry.LogThreshold;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The options of {@code usher server}, each declared once. */
final class ServerOptions {
    static final Option<String> SITE_ID = Option.withDefault(
            "site.id",
            OptionTypes.IDENTIFIER_TEXT,
            "usher",
            "Id of the site, the same on all its brokers. It is fixed when the site is created: the",
            "broker refuses a storage directory of another site.");
    static final Option<String> BROKER_ID = Option.required(
            "broker.id",
            OptionTypes.IDENTIFIER_TEXT,
            "b1",
            "Id of this broker, unique within the site. It is fixed at the first start: the broker",
            "refuses a storage directory of another broker.");

    static final Option<Path> STORAGE_DIRECTORY = Option.required(
            "storage.directory",
            OptionTypes.DIRECTORY,
            "/var/lib/usher",
            "Directory for the log and snapshots. Only this broker may use it, and the disk must",
            "preserve synced writes. Do not use a temporary directory.");
    static final Option<Boolean> STORAGE_FIRST_START = Option.withDefault(
            "storage.first-start",
            OptionTypes.BOOLEAN,
            false,
            "Whether the broker may start with an empty storage directory. Pass it as a flag, on the",
            "first start only: a broker that has lost its directory has also lost its Raft votes, and",
            "must not rejoin under its old id.");
    static final Option<Long> STORAGE_MINIMUM_FREE = Option.withDefault(
            "storage.minimum-free",
            OptionTypes.bytes(16L << 20, 1L << 50),
            256L << 20,
            "Free disk space that the broker needs to start: room for a full log segment and a new",
            "snapshot. A running broker stops when a quarter of this is left, before the disk is full.");

    static final Option<Address> API_LISTEN = Option.implied(
            "api.listen",
            OptionTypes.ADDRESS,
            new Address("127.0.0.1", 7400),
            "Address on which the broker serves clients and agents. If it is not set and peers lists",
            "this broker, the api address from that list is used. A non-loopback address requires TLS",
            "(tls.directory or api-tls).");
    static final Option<Address> API_ADVERTISE = Option.optional(
            "api.advertise",
            OptionTypes.ADDRESS,
            "broker1.example:7400",
            "Address at which others reach this broker, if it differs from api.listen.");
    static final Option<Path> API_SOCKET = Option.optional(
            "api.socket",
            OptionTypes.FILE,
            "/run/usher/broker.sock",
            "Unix socket for commands run on this machine. Only root and the broker's user can open it;",
            "they need no certificate and act as administrators.");
    static final Option<Path> TLS_DIRECTORY = Option.optional(
            "tls.directory",
            OptionTypes.DIRECTORY,
            "/var/lib/usher-tls",
            "Directory of the certificates that the site's built-in CA issues and Usher renews, created",
            "by 'usher site create' or 'usher broker join'. Use it instead of api-tls and peer-tls. The",
            "broker needs write access to it.");
    static final Option<Path> API_CERTIFICATE = Option.optional(
            "api-tls.certificate",
            OptionTypes.FILE,
            "/etc/usher/api.crt",
            "Certificate chain that this broker presents to clients and agents, PEM.");
    static final Option<Path> API_KEY = Option.optional(
            "api-tls.key",
            OptionTypes.FILE,
            "/etc/usher/api.key",
            "Private key for api-tls.certificate, PEM (PKCS #8, PKCS #1 or SEC 1), unencrypted.");
    static final Option<Path> API_CLIENT_CA = Option.optional(
            "api-tls.client-ca",
            OptionTypes.FILE,
            "/etc/usher/clients-ca.crt",
            "CA certificates for verifying clients and agents, PEM. Required with TLS: the client",
            "certificate identifies the caller, and the role table says what the caller may do.");
    static final Option<List<String>> SECURITY_ADMINISTRATORS = Option.optional(
            "security.administrators",
            OptionTypes.IDENTITIES,
            "['cn:alice']",
            "Identities that are administrators on this broker regardless of the role table, for",
            "initial setup and emergencies. Each is KIND:NAME, where KIND is a field of the client",
            "certificate (cn, ou, o, dns, uri or email) and * matches any characters. Grant all other",
            "roles with 'usher role grant'.");

    static final Option<List<PeerBroker>> PEERS = Option.optional(
            "peers",
            new ListType<>(new PeerType()),
            "[{id: b1, api: '10.0.0.1:7400'}, {id: b2, api: '10.0.0.2:7400'}, {id: b3, api: '10.0.0.3:7400'}]",
            "The 1, 3 or 5 brokers that the site starts with, including this one. Use the same list on",
            "all of them. Each broker also has a Raft port (raft) and a port for other calls between",
            "brokers (peer), by default the two ports after api. Without a list, the site has one",
            "broker.");
    static final Option<Address> JOIN = Option.optional(
            "join",
            OptionTypes.ADDRESS,
            "broker1.example:7400",
            "API address of any broker of an existing site, to join that site instead of creating one.",
            "The broker waits for 'usher broker add', copies the site's state, and becomes a voter. Use",
            "it instead of peers. It has no effect once the broker belongs to the site.");
    static final Option<Path> PEER_CERTIFICATE = Option.optional(
            "peer-tls.certificate",
            OptionTypes.FILE,
            "/etc/usher/peer.crt",
            "Certificate of this broker for traffic between brokers, PEM. Required on non-loopback",
            "addresses, unless tls.directory is set.");
    static final Option<Path> PEER_KEY = Option.optional(
            "peer-tls.key",
            OptionTypes.FILE,
            "/etc/usher/peer.key",
            "Private key for peer-tls.certificate, PEM (PKCS #8, PKCS #1 or SEC 1), unencrypted.");
    static final Option<Path> PEER_CA = Option.optional(
            "peer-tls.ca",
            OptionTypes.FILE,
            "/etc/usher/peers-ca.crt",
            "CA certificates for verifying the other brokers, PEM. Use a separate CA for brokers: any",
            "program with a certificate from it counts as a broker.");

    static final Option<Duration> ELECTION_MIN = Option.withDefault(
            "election.least-timeout",
            OptionTypes.duration(Duration.ofMillis(50), Duration.ofMinutes(1)),
            Duration.ofMillis(600),
            "Minimum election timeout: how long a secondary waits without hearing from the primary",
            "before it starts an election. It matters if the primary's machine hangs or loses power or",
            "network; a primary whose process exits is replaced at once. The default avoids needless",
            "elections on a busy machine with two processors, where half of it is too short.");
    static final Option<Duration> ELECTION_MAX = Option.withDefault(
            "election.most-timeout",
            OptionTypes.duration(Duration.ofMillis(51), Duration.ofMinutes(2)),
            Duration.ofMillis(1200),
            "Maximum election timeout. If an election has no winner, each secondary starts another",
            "after a random time between election.least-timeout and this value.");

    static final Option<Long> SNAPSHOT_ENTRIES = Option.withDefault(
            "snapshot.entries",
            OptionTypes.number(1, 100_000_000),
            200_000L,
            "Maximum number of log entries between two snapshots.");
    static final Option<Long> SNAPSHOT_BYTES = Option.withDefault(
            "snapshot.bytes",
            OptionTypes.bytes(1L << 20, 1L << 40),
            64L << 20,
            "Maximum growth of the log between two snapshots; the broker takes them sooner while the",
            "state is small. This limits disk use and the number of entries replayed at a restart.");
    static final Option<Duration> SNAPSHOT_AGE = Option.withDefault(
            "snapshot.age",
            OptionTypes.duration(Duration.ofSeconds(1), Duration.ofDays(7)),
            Duration.ofHours(1),
            "Maximum time between two snapshots, if the log has grown at all. It matters on quiet",
            "sites.");
    static final Option<Long> SNAPSHOT_RETAINED = Option.withDefault(
            "snapshot.retained",
            OptionTypes.number(2, 100),
            3L,
            "Number of snapshots to keep; the log is kept from the second newest snapshot on.");

    static final Option<Long> LIMITS_REQUESTS = Option.withDefault(
            "limits.requests",
            OptionTypes.number(1, 1_000_000),
            16_384L,
            "Maximum number of queued commands. Further commands are refused at once with OVERLOADED,",
            "so that clients do not wait indefinitely.");
    static final Option<Long> LIMITS_REQUEST_BYTES = Option.withDefault(
            "limits.request-bytes",
            OptionTypes.bytes(4L << 20, 1L << 30),
            32L << 20,
            "Maximum total size of all queued commands.");
    static final Option<Long> LIMITS_MESSAGE_BYTES = Option.withDefault(
            "limits.message-bytes",
            OptionTypes.bytes(64L << 10, 64L << 20),
            4L << 20,
            "Maximum size of an API message. The default fits the largest session list of an agent.");
    static final Option<Duration> LIMITS_DEFAULT_DEADLINE = Option.withDefault(
            "limits.default-deadline",
            OptionTypes.duration(Duration.ofMillis(100), Duration.ofMinutes(10)),
            Duration.ofSeconds(10),
            "Deadline for calls whose client sets none. It should be long enough to outlast an",
            "election.");
    static final Option<Duration> LIMITS_LONGEST_DEADLINE = Option.withDefault(
            "limits.longest-deadline",
            OptionTypes.duration(Duration.ofMillis(100), Duration.ofMinutes(10)),
            Duration.ofMinutes(1),
            "Maximum deadline of any call except streams. Longer deadlines are shortened to this value.");

    static final Option<Duration> AGENTS_PING_INTERVAL = Option.withDefault(
            "agents.ping-interval",
            OptionTypes.duration(Duration.ofMillis(100), Duration.ofMinutes(1)),
            Duration.ofSeconds(2),
            "How often agents send a heartbeat. With thousands of agents the interval grows, but there",
            "are always four heartbeats per host lease, so that one or two can be lost.");

    static final Option<Address> MONITORING_LISTEN = Option.optional(
            "monitoring.listen",
            OptionTypes.ADDRESS,
            "127.0.0.1:7480",
            "Address for Prometheus metrics (/metrics) and health checks (/livez and /readyz). A",
            "non-loopback address requires TLS, and callers then need a certificate whose role has read",
            "access. It takes precedence over the site's monitoring.port.");

    static final Option<Address> HTTP_LISTEN = Option.optional(
            "http.listen",
            OptionTypes.ADDRESS,
            "127.0.0.1:7490",
            "Address for API calls as JSON over HTTP, for clients without gRPC. Callers have the same",
            "identities, roles and limits as on api.listen. It uses TLS if api.listen does; a",
            "non-loopback address requires TLS.");

    static final Option<Path> NOTIFICATIONS_WEBHOOK = Option.optional(
            "notifications.webhook",
            OptionTypes.FILE,
            "/etc/usher/webhook",
            "File that says where to post notifications as JSON. Its first line is the URL (https, or",
            "http on loopback); further lines are headers, such as 'Authorization: Bearer X'. The file",
            "is read for each notification. On this broker, it replaces the site's mail and webhook",
            "settings, as notifications.script does.");
    static final Option<List<String>> NOTIFICATIONS_SCRIPT = Option.optional(
            "notifications.script",
            OptionTypes.COMMAND,
            "['/etc/usher/notify']",
            "Program to run for each notification, instead of a webhook. It receives the JSON on",
            "standard input and a readable message in NOTIFICATION_TEXT. It must exit with status 0",
            "within 10 s.");

    static final Option<List<DriverSettings>> POWER_DRIVERS = Option.optional(
            "power.drivers",
            new ListType<>(new DriverType()),
            "[{name: office, wake-on-lan: '10.0.5.255:9'}]",
            "Drivers that start, stop, reset and clone the machines of hosts. Each has a name and one",
            "of libvirt (a URI), proxmox (a URL), wake-on-lan (a broadcast address) and script (a",
            "program). Optional keys are timeout (30s for each call), concurrency (4 calls at a time)",
            "and, for libvirt and proxmox, snapshot (clean). proxmox also has token-file, and",
            "optionally ca and pool (usher). Use the same list on every broker, since the current",
            "primary calls them.");

    static final Option<LogThreshold> LOG_LEVEL = Option.withDefault(
            "log.level",
            OptionTypes.LOG_LEVEL,
            LogThreshold.INFO,
            "Log level: off, error, warn, info, debug or trace. The log goes to standard error.");

    private static final List<Option<?>> OWN = List.of(
            SITE_ID,
            BROKER_ID,
            STORAGE_DIRECTORY,
            STORAGE_FIRST_START,
            STORAGE_MINIMUM_FREE,
            API_LISTEN,
            API_ADVERTISE,
            API_SOCKET,
            TLS_DIRECTORY,
            API_CERTIFICATE,
            API_KEY,
            API_CLIENT_CA,
            SECURITY_ADMINISTRATORS,
            PEERS,
            JOIN,
            PEER_CERTIFICATE,
            PEER_KEY,
            PEER_CA,
            ELECTION_MIN,
            ELECTION_MAX,
            SNAPSHOT_ENTRIES,
            SNAPSHOT_BYTES,
            SNAPSHOT_AGE,
            SNAPSHOT_RETAINED,
            LIMITS_REQUESTS,
            LIMITS_REQUEST_BYTES,
            LIMITS_MESSAGE_BYTES,
            LIMITS_DEFAULT_DEADLINE,
            LIMITS_LONGEST_DEADLINE,
            AGENTS_PING_INTERVAL,
            MONITORING_LISTEN,
            HTTP_LISTEN,
            NOTIFICATIONS_WEBHOOK,
            NOTIFICATIONS_SCRIPT,
            POWER_DRIVERS,
            LOG_LEVEL);

    /** The token options are listed after the certificate options. */
    static final List<Option<?>> ALL = Stream.of(
                    OWN.subList(0, OWN.indexOf(PEERS)), OidcOptions.ALL, OWN.subList(OWN.indexOf(PEERS), OWN.size()))
            .flatMap(List::stream)
            .toList();

    private ServerOptions() {}
}
