package io.usher.core.model.broker;

import io.usher.core.model.Range;

/**
 * The version of what the brokers of a site may write into its log. Each release has a highest level that it supports;
 * the primary raises the site to it once every program runs that release. Until then the previous release can be
 * started again. The constants below {@link #FLOOR} say from where on a rule holds when an old log is replayed.
 *
 * @param value from 1
 */
public record FeatureLevel(int value) implements Comparable<FeatureLevel> {

    /** The level of version 0.1, and of every state that does not name one. */
    public static final FeatureLevel FIRST = new FeatureLevel(1);

    /** Corrects many decisions of version 0.1; the transcripts of level 1 show each former one. */
    public static final FeatureLevel REVISED_DECISIONS = new FeatureLevel(2);

    /** The site keeps when a broker came, and who configured it last. */
    public static final FeatureLevel AUTHORSHIP = new FeatureLevel(2);

    /** Names of users and groups are compared in their canonical form. */
    public static final FeatureLevel FOLDED_NAMES = new FeatureLevel(3);

    /** A new ticket leaves the earlier ones of its session valid. */
    public static final FeatureLevel SEVERAL_TICKETS = new FeatureLevel(3);

    /** An unused ticket does not count as a failed logon of its host. */
    public static final FeatureLevel HARMLESS_UNUSED_TICKETS = new FeatureLevel(3);

    /** Every refused request for a session is kept as a decision. */
    public static final FeatureLevel RECORDED_REFUSALS = new FeatureLevel(3);

    /** A schedule opens only the hosts that it has closed, and does not begin if it may not close them. */
    public static final FeatureLevel CAUTIOUS_SCHEDULES = new FeatureLevel(3);

    /** The site keeps a history of its usage. */
    public static final FeatureLevel USAGE_HISTORY = new FeatureLevel(3);

    /** Reconnects neither reset how long a session has been active, nor displace other decisions. */
    public static final FeatureLevel QUIET_RECONNECTS = new FeatureLevel(4);

    /** Advice on scaling counts the users who wait. */
    public static final FeatureLevel QUEUE_IN_SCALING = new FeatureLevel(4);

    /** A sign-in keeps when it began and when it was used. */
    public static final FeatureLevel SIGN_IN_STATUS = new FeatureLevel(4);

    /** A wrong log time neither shortens a revocation nor makes the site forget it. */
    public static final FeatureLevel LASTING_REVOCATIONS = new FeatureLevel(4);

    /** Log time can be set. */
    public static final FeatureLevel SET_LOG_TIME = new FeatureLevel(4);

    /** Power management takes account of load, preferences, logins, schedules and failed drivers. */
    public static final FeatureLevel REVISED_POWER = new FeatureLevel(5);

    /** The timeouts of unattended sessions keep running while their host is lost. */
    public static final FeatureLevel CONTINUOUS_TIMEOUTS = new FeatureLevel(5);

    /** Access rules may match a group without regard to its domain. */
    public static final FeatureLevel GROUP_DOMAINS = new FeatureLevel(5);

    /** The access record has a sign-in at its last factor, not at its first. */
    public static final FeatureLevel COMPLETED_SIGN_INS = new FeatureLevel(5);

    /** The site holds configuration for its machines. */
    public static final FeatureLevel SITE_CONFIG = new FeatureLevel(5);

    /** The lowest level at which brokers serve. Below it they only replay the log, and raise the site to this one. */
    public static final FeatureLevel FLOOR = new FeatureLevel(6);

    /** Strict security and its further protections hold, whatever the stored settings say. */
    public static final FeatureLevel ALWAYS_STRICT = new FeatureLevel(7);

    /** A session that still runs is ended only on request, even if it was replaced while its host was lost. */
    public static final FeatureLevel RETURNING_SESSIONS = new FeatureLevel(7);

    /** A machine that may hold someone's files is not deleted, reset or handed on without an administrator. */
    public static final FeatureLevel KEPT_MACHINES = new FeatureLevel(7);

    /** Agents report where home folders are, and pools may declare them disposable. */
    public static final FeatureLevel HOME_FOLDERS = new FeatureLevel(7);

    /** Hosts that run only desktops, as those with GNOME do. */
    public static final FeatureLevel DESKTOP_HOSTS = new FeatureLevel(7);

    /** Agents report which sessions have crashed. */
    public static final FeatureLevel CRASHED_SESSIONS = new FeatureLevel(7);

    /** The first identity of an agentless host can be left untrusted until it is proved. */
    public static final FeatureLevel PROVEN_FIRST_IDENTITY = new FeatureLevel(7);

    /** Deleting a running schedule opens the hosts that it has closed. */
    public static final FeatureLevel CANCELLED_SCHEDULES = new FeatureLevel(7);

    /** Users of different domains are different people, and an account keeps its identity under a new name. */
    public static final FeatureLevel DISTINCT_PEOPLE = new FeatureLevel(7);

    /** Removing a machine, or ending a person's access, revokes the keys and tokens that would restore it. */
    public static final FeatureLevel REVOKING_REMOVALS = new FeatureLevel(7);

    /** A fact that is unknown matches a rule that denies. */
    public static final FeatureLevel UNKNOWN_DENIES = new FeatureLevel(7);

    /** Rules can name time zones and dates. */
    public static final FeatureLevel ZONED_TIME_RULES = new FeatureLevel(7);

    /** Enrollment with the password alone ends some time after a second factor becomes required. */
    public static final FeatureLevel ENROLLMENT_PERIOD = new FeatureLevel(7);

    /** The strictest block of transfers in a pool holds for all its resources. */
    public static final FeatureLevel POOL_WIDE_BLOCKS = new FeatureLevel(7);

    /** Outdated clones get users after current ones, and a failed launch says if they lack the application. */
    public static final FeatureLevel OUTDATED_CLONES = new FeatureLevel(7);

    /** Pools set what one user may use of a host, and staff can end detached jobs. */
    public static final FeatureLevel USER_QUOTAS = new FeatureLevel(7);

    /** An inventory may have only what has changed. */
    public static final FeatureLevel PARTIAL_INVENTORIES = new FeatureLevel(7);

    /** The access record has a sign-out for every sign-in that is ended early. */
    public static final FeatureLevel EVERY_SIGN_OUT = new FeatureLevel(7);

    /** The audit log keeps long values whole. */
    public static final FeatureLevel WHOLE_AUDIT_VALUES = new FeatureLevel(7);

    /** A start for high load has a cause of its own, and failures give their timeouts with units. */
    public static final FeatureLevel PLAIN_POWER_CAUSES = new FeatureLevel(7);

    /** Level 6 is released and frozen: a new command, field or decision needs level 7. */
    private static final int HIGHEST = 7;

    public FeatureLevel {
        Range.require("feature level", value, 1, Integer.MAX_VALUE);
    }

    /** The highest level that this release supports. */
    public static FeatureLevel highest() {
        return new FeatureLevel(HIGHEST);
    }

    /** Whether this level includes the other one. */
    public boolean covers(FeatureLevel needed) {
        return value >= needed.value;
    }

    @Override
    public int compareTo(FeatureLevel other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Integer.toString(value);
    }
}
