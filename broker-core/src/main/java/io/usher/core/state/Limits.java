package io.usher.core.state;

import java.time.Duration;

/**
 * Every bound of the replicated state, with its reason. Equal on all brokers, since the bounds are part of the state
 * machine.
 */
public final class Limits {

    /** Brokers of a site: five voters, and room for replacements. */
    public static final int BROKERS = 32;
    /** Ids of present and former brokers of a site: they are not used again. */
    public static final int BROKERS_EVER = 1_000;
    /** Entries of the role table: groups of people and machines, not single ones; every call searches the table. */
    public static final int ROLE_GRANTS = 1_000;
    /** Join tokens: one for each team that sets up machines, and for people who start within a few weeks. */
    public static final int JOIN_TOKENS = 1_000;
    /** Holders of revoked certificates of the last 91 days: every new caller is compared with all. */
    public static final int REVOKED_HOLDERS = 1_000;
    /** Credentials of programs. */
    public static final int CREDENTIALS = 200;
    /** Keys of one credential whose overlap has not ended. */
    public static final int PREVIOUS_CREDENTIAL_KEYS = 3;
    /** Names that ACME CAs validate at the same time. */
    public static final int ACME_CHALLENGES = 100;
    /** Gateways that have registered. */
    public static final int GATEWAYS = 256;

    /** Enrollments of each kind: the largest number of hosts, and four times as many that were replaced lately. */
    public static final int ENROLLMENTS = 100_000;

    /** Logins of one person whose keys are recorded: one for each of their machines. */
    public static final int LOGINS_OF_USER = 16;

    /** Sign-ins of one user: enough for all browsers and devices of a day. Beyond that the oldest ends. */
    public static final int SIGN_INS_OF_USER = 16;
    /** Known browsers of one user: the devices of a few months. Beyond that the oldest is forgotten. */
    public static final int BROWSERS_OF_USER = 8;

    /**
     * Estimated bytes of all sign-ins, and again of all known groups and browsers: 100,000 people with 25 groups each,
     * or 500,000 without any. The oldest are evicted.
     */
    public static final long USER_RECORD_BYTES = 256L << 20;

    /** Entries of the audit trail: months of a busy site. */
    public static final int AUDIT_ENTRIES = 10_000;
    /** Characters in all audit entries: 1 KiB for each, so that large ones cannot fill the memory. */
    public static final long AUDIT_CHARACTERS = 10_000L * 1_024;
    /** Fields recorded of one change: every setting of a pool, and the first hosts of many. */
    public static final int AUDIT_CHANGES = 64;
    /** The same for the fields of other objects than hosts and sessions: more than all keys of the configuration. */
    public static final int AUDIT_SETTINGS = 512;
    /** Pools: more than a single site should manage. */
    public static final int POOLS = 1_000;
    /** Resources: the number that a large organisation publishes. */
    public static final int RESOURCES = 10_000;
    /** Folders: a tree in which people can still find their way. */
    public static final int FOLDERS = 1_000;
    /** Nested folders: every assignment evaluates the filter of each. */
    public static final int FOLDER_DEPTH = 8;
    /** Schedules: one for each pool. */
    public static final int SCHEDULES = 1_000;
    /** Places in the queue of a pool: more users would not be served before they give up. */
    public static final int QUEUE_OF_POOL = 1_000;
    /** Places in all queues of the site. */
    public static final int QUEUE = 10_000;
    /** Places of one user: the number of applications that a user starts at a time. */
    public static final int QUEUE_OF_USER = 8;
    /** Results of ended places, kept for clients that lost their broker. */
    public static final int ENDED_WAITS = 10_000;
    /** Pending actions of one host: one for each session that it can report. */
    public static final int PENDING_ACTIONS_ON_HOST = 4_096;
    /** Pending actions of the site: a message to every user of the largest measured site. */
    public static final int PENDING_ACTIONS = 100_000;
    /** Settled actions kept. */
    public static final int SETTLED_ACTIONS = 10_000;
    /** Hosts: twice the size of the largest measured site. */
    public static final int HOSTS = 20_000;
    /** Bindings, those of removed hosts included. */
    public static final int BINDINGS = 20_000;
    /** Sets of labels for which a pool keeps a ranking; a new one replaces the one unused for the longest time. */
    public static final int NARROWED_RANKINGS = 32;
    /** Live sessions: twice the size of the largest measured site. */
    public static final int SESSIONS = 2_000_000;
    /** Further resources opened in one session: more than people have icons for. */
    public static final int FURTHER_RESOURCES = 100;
    /** Ended sessions kept for queries. */
    public static final int ENDED_SESSIONS = 10_000;
    /** Ended sessions that their hosts have yet to end: all sessions of the hosts of a large outage. */
    public static final int UNCONFIRMED_ENDED_SESSIONS = 100_000;
    /** Scaling advice kept: enough for a provisioner that was down for a while. */
    public static final int SCALING_ADVICE = 1_000;
    /** Notification rules: each is evaluated every second. */
    public static final int NOTIFICATION_RULES = 100;
    /** Notifications kept: enough for a receiver that was down, and for days of a site with problems. */
    public static final int NOTIFICATIONS = 1_000;
    /** Decisions kept for explanation; from feature level 4 on, as many reconnects besides. */
    public static final int DECISIONS = 4_096;
    /** Answers kept for retries; about 200 bytes each. */
    public static final int ANSWERS = 500_000;
    /** How long an answer is kept, log time; longer than any client retries one request. */
    public static final Duration ANSWER_HORIZON = Duration.ofMinutes(15);

    private Limits() {}
}
