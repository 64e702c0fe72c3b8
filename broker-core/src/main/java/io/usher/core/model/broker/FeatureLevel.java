package io.usher.core.model.broker;

import io.usher.core.model.Range;

/**
 * The version of what the brokers of a site may write into its log. Each release has a highest level that it supports;
 * a site keeps its own until an operator raises it, which requires that every broker supports the new one. Until then
 * the previous release can be started again.
 *
 * @param value from 1
 */
public record FeatureLevel(int value) implements Comparable<FeatureLevel> {

    /** The level of version 0.1, and of every state that does not name one. */
    public static final FeatureLevel FIRST = new FeatureLevel(1);

    /** Changes some decisions of version 0.1; replicas must agree on the position from which they apply. */
    public static final FeatureLevel REVISED_DECISIONS = new FeatureLevel(2);

    /** The site keeps when a broker came, and who configured it last. */
    public static final FeatureLevel AUTHORSHIP = new FeatureLevel(2);

    /** Log time can be set. */
    public static final FeatureLevel SET_LOG_TIME = new FeatureLevel(4);

    /** Further corrected decisions and commands that level 2 does not know. */
    public static final FeatureLevel THIRD = new FeatureLevel(3);

    /** Session helpers: tickets have launches, and hosts report the resources that run. */
    public static final FeatureLevel LAUNCHES = new FeatureLevel(4);

    /** Security settings, and the rules and records that depend on them. */
    public static final FeatureLevel SECURITY = new FeatureLevel(4);

    /** Schedules that take a few hosts at a time. */
    public static final FeatureLevel ROLLING_SCHEDULES = new FeatureLevel(4);

    /** Reconnects neither reset how long a session has been active, nor displace other decisions. */
    public static final FeatureLevel QUIET_RECONNECTS = new FeatureLevel(4);

    /** Machines of hosts, which start and stop with demand. */
    public static final FeatureLevel POWER = new FeatureLevel(4);

    /** The credentials of programs. */
    public static final FeatureLevel CREDENTIALS = new FeatureLevel(5);

    /** The health of hosts, and the outcomes of logons. */
    public static final FeatureLevel HEALTH = new FeatureLevel(5);

    /** Power management takes account of load, preferences, logins, schedules and failed drivers. */
    public static final FeatureLevel REVISED_POWER = new FeatureLevel(5);

    /** Pools have an idle timeout. */
    public static final FeatureLevel IDLE_TIMEOUT = new FeatureLevel(5);

    /** The recorded identities of agentless hosts. */
    public static final FeatureLevel HOST_IDENTITY = new FeatureLevel(5);

    /** One address for all gateways. */
    public static final FeatureLevel SHARED_ADDRESS = new FeatureLevel(5);

    /** The site holds configuration for its machines, and a batch of settings may change it and the branding. */
    public static final FeatureLevel SITE_CONFIG = new FeatureLevel(5);

    /** The timeouts of unattended sessions keep running while their host is lost. */
    public static final FeatureLevel CONTINUOUS_TIMEOUTS = new FeatureLevel(5);

    /** A second factor precedes a password change, users' actions leave the audit trail, and groups follow domains. */
    public static final FeatureLevel ACCOUNT_PROTECTION = new FeatureLevel(5);

    /** Locked accounts and hosts that are not set up have causes of their own. */
    public static final FeatureLevel MORE_CAUSES = new FeatureLevel(6);
    /** Sign-ins end when their method is removed from the site's configuration. */
    public static final FeatureLevel REMOVED_METHODS = new FeatureLevel(6);
    /** Gateways send VRRP advertisements to each other's addresses. */
    public static final FeatureLevel UNICAST_VRRP = new FeatureLevel(6);
    /** Resources ask RDP clients for all monitors and the microphone. */
    public static final FeatureLevel CLIENT_DEVICES = new FeatureLevel(6);

    /** A batch of settings may change the security settings. */
    public static final FeatureLevel SECURITY_IN_BATCH = new FeatureLevel(6);

    /** The certificate of the shared address has the portal's name. All brokers must issue the same one. */
    public static final FeatureLevel PORTAL_NAME = new FeatureLevel(6);

    /** Pools create their hosts from a template. */
    public static final FeatureLevel TEMPLATES = new FeatureLevel(6);

    /** The lowest level at which brokers serve. Below it they only replay the log, and raise the site to this one. */
    public static final FeatureLevel FLOOR = new FeatureLevel(6);

    /** Strict security and its further protections hold, whatever the stored settings say. */
    public static final FeatureLevel ALWAYS_STRICT = new FeatureLevel(7);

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
