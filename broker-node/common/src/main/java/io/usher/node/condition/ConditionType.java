package io.usher.node.condition;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Every kind of condition, in the order in which they are shown. Whatever a broker or gateway reports under one of
 * these appears in the cluster status, the console, the metrics, notifications and the reference. The names are public.
 */
public enum ConditionType {
    DIRECTORY_UNAVAILABLE(Severity.CRITICAL, "No directory server answers a gateway"),
    DIRECTORY_ACCOUNT_REJECTED(Severity.CRITICAL, "The directory rejects the search account"),
    IDENTITY_PROVIDER_UNAVAILABLE(
            Severity.CRITICAL, "The identity provider does not answer a gateway, or rejects its client"),
    NO_SIGN_IN_METHOD(Severity.CRITICAL, "Every way to sign in is turned off"),
    VIRTUAL_IP_UNAVAILABLE(Severity.CRITICAL, "The virtual IP has no holder, or several"),
    HEAP_FULL(Severity.CRITICAL, "A broker refuses assignments because its heap is nearly full"),
    NO_FAULT_TOLERANCE(Severity.WARNING, "The site would lose its quorum with the next broker"),
    BROKER_UNREACHABLE(Severity.WARNING, "A broker does not answer"),
    BROKER_STALLED(Severity.WARNING, "A broker knows a primary, but does not apply its log"),
    DISK_HANGING(Severity.WARNING, "The disk of a broker accepts no writes"),
    DISK_SLOW(Severity.WARNING, "The disk of a broker is slow"),
    DISK_SPACE(Severity.WARNING, "A broker lacks the free space that it needs to restart"),
    HEAP_LOW(Severity.WARNING, "The heap of a broker is filling up"),
    STATE_DIVERGED(Severity.WARNING, "Brokers have different states"),
    MEMBERSHIP(Severity.WARNING, "A broker waits to be added, has moved, or meets brokers of another site"),
    SLOW_ELECTIONS(Severity.WARNING, "A broker has lengthened its election timeouts"),
    DIRECTORY_SERVER_DOWN(Severity.WARNING, "One of several directory servers does not answer"),
    HOST_LOST(Severity.WARNING, "Hosts are lost"),
    HOST_UNHEALTHY(Severity.WARNING, "Hosts are unhealthy"),
    HOST_UNTRUSTED(Severity.WARNING, "An agentless host presents an identity that is not trusted"),
    HOST_NOT_REACHED(Severity.WARNING, "Users do not arrive at a host"),
    HOST_NEEDS_RESTART(Severity.WARNING, "xrdp on a host still runs code that an update has replaced"),
    LOCAL_HOMES(Severity.WARNING, "A pool does not delete or reset used machines, because they may hold users' files"),
    POWER(Severity.WARNING, "A machine failed to start, stop or reset, or a broker lacks a power driver"),
    GATEWAY_DOWN(Severity.WARNING, "A gateway is down or stopped"),
    KEEPALIVED(Severity.WARNING, "A gateway cannot take the virtual IP"),
    SETTINGS_NOT_APPLIED(Severity.WARNING, "A machine cannot apply a section of the site's configuration"),
    CERTIFICATE(Severity.WARNING, "A certificate, CA or credential has expired, soon will, or is missing"),
    BACKUP_FAILING(Severity.WARNING, "The backups of a broker fail, are overdue, or are incomplete"),
    BACKUPS_NOT_SCHEDULED(Severity.WARNING, "Backups are turned off"),
    NOTIFICATIONS_FAILING(Severity.WARNING, "The mail server, webhook or script does not accept notifications"),
    ACCESS_RECORD(Severity.WARNING, "A broker cannot write its access record"),
    CLOCK(Severity.WARNING, "Clocks differ"),
    ACCESS_CHANGED(Severity.WARNING, "An upgrade changes someone's access, and an administrator should review that"),
    UPGRADE_BLOCKED(
            Severity.WARNING,
            "An upgrade cannot finish: a broker is too old, a backup fails, or no administrator would be left"),
    OTHER(Severity.WARNING, "A broker of a later release reports a condition that this one does not know"),
    SECURITY_SETTINGS(Severity.ADVICE, "The site is less protected than a new one"),
    REDUNDANCY(
            Severity.ADVICE,
            "The number of brokers, the portals' addresses or the copies of backups do not protect against a failure"),
    UPGRADE_UNFINISHED(Severity.ADVICE, "Brokers, gateways or hosts still run the previous release"),
    BROKER_DISABLED(Severity.ADVICE, "A broker is disabled");

    private final Severity severity;
    private final String meaning;

    ConditionType(Severity severity, String meaning) {
        this.severity = severity;
        this.meaning = meaning;
    }

    /** Returns the type with this id; empty for one of a later release. */
    public static Optional<ConditionType> withId(String id) {
        return Stream.of(values()).filter(type -> type.id().equals(id)).findFirst();
    }

    /** Returns its name in the API and in metrics, such as {@code disk-slow}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Severity severity() {
        return severity;
    }

    /** Returns its description in the reference. */
    public String meaning() {
        return meaning;
    }

    /** Returns a condition of the whole site, or of the machine that reports it. */
    public Condition of(Problem problem) {
        return of(Condition.SITE, problem);
    }

    /** Returns a condition of one thing, such as {@code gateways/g1}. */
    public Condition of(String subject, Problem problem) {
        return new Condition(this, subject, problem);
    }

    /** As {@link #of(Problem)}, for each. */
    public List<Condition> ofEach(Collection<Problem> problems) {
        return problems.stream().map(this::of).toList();
    }
}
