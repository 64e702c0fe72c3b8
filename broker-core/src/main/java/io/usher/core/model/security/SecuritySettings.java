package io.usher.core.model.security;

import io.usher.core.model.AddedLater;
import io.usher.core.model.Range;
import io.usher.core.model.factor.SecondFactorPolicy;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * The security settings of the whole site.
 *
 * @param strict whether the rules apply that could lock out users or programs of a site from before feature level 4
 * @param hostAccountRoles whether users who sign in with a host account get roles on a strict site, although root on
 *     any host can create such an account
 * @param signInLifetime how long a sign-in lasts at most, 5 minutes to 30 days
 * @param signInIdleTimeout how long a sign-in lasts without use, 5 minutes to 30 days; zero for no limit
 * @param accessRecordRetentionDays how long the access record is kept, 1 to 3,660 days
 * @param portalUrl where links to the console lead; empty for port 443 of a broker
 * @param verifyAgentlessHosts whether agentless hosts must present their recorded identity
 * @param groupsFollowDomains whether the rule for the domains of users also applies to groups where that grants access
 * @param restrictAuditors whether auditors need the role reporter to read sign-ins and decisions
 * @param preventLockouts whether a revocation that locks everyone out is refused unless it is confirmed
 * @param closeTunnels whether an RD Gateway tunnel closes when its sign-in ends
 */
public record SecuritySettings(
        boolean strict,
        boolean hostAccountRoles,
        Duration signInLifetime,
        Duration signInIdleTimeout,
        int accessRecordRetentionDays,
        String portalUrl,
        SecondFactorPolicy secondFactor,
        @AddedLater(level = 5) boolean verifyAgentlessHosts,
        @AddedLater(level = 5) boolean groupsFollowDomains,
        @AddedLater(level = 5) boolean restrictAuditors,
        @AddedLater(level = 5) boolean preventLockouts,
        @AddedLater(level = 5) boolean closeTunnels) {

    private static final Pattern PORTAL_URL =
            Pattern.compile("(https://(([A-Za-z0-9][A-Za-z0-9.-]{0,252})|\\[[0-9A-Fa-f:.]{2,45}])(:[0-9]{1,5})?)?");

    /** The settings of a site that has never changed them: it behaves as earlier releases did. */
    public static final SecuritySettings DEFAULTS =
            new SecuritySettings(false, false, Duration.ofHours(12), Duration.ZERO, 400, "", SecondFactorPolicy.OFF);

    public SecuritySettings {
        requireLifetime(signInLifetime);
        requireIdleTimeout(signInIdleTimeout);
        requireRetention(accessRecordRetentionDays);
        requirePortalUrl(portalUrl);
    }

    /** The settings that feature level 4 has. */
    public SecuritySettings(
            boolean strict,
            boolean hostAccountRoles,
            Duration signInLifetime,
            Duration signInIdleTimeout,
            int accessRecordRetentionDays,
            String portalUrl,
            SecondFactorPolicy secondFactor) {
        this(
                strict,
                hostAccountRoles,
                signInLifetime,
                signInIdleTimeout,
                accessRecordRetentionDays,
                portalUrl,
                secondFactor,
                false,
                false,
                false,
                false,
                false);
    }

    /** Returns a valid lifetime of sign-ins, and throws for any other. */
    public static Duration requireLifetime(Duration lifetime) {
        Range.require("sign-in lifetime", lifetime, Duration.ofMinutes(5), Duration.ofDays(30));
        return lifetime;
    }

    /** Returns a valid idle timeout of sign-ins, and throws for any other. */
    public static Duration requireIdleTimeout(Duration timeout) {
        if (!timeout.isZero()) {
            Range.require("sign-in idle timeout", timeout, Duration.ofMinutes(5), Duration.ofDays(30));
        }
        return timeout;
    }

    /** Returns a valid retention of the access record, and throws for any other. */
    public static int requireRetention(int days) {
        Range.require("retention in days", days, 1, 3_660);
        return days;
    }

    /** Returns a valid portal URL, and throws for any other. */
    public static String requirePortalUrl(String url) {
        if (!PORTAL_URL.matcher(url).matches()) {
            throw new IllegalArgumentException("must be https://HOST or https://HOST:PORT without a path, or empty");
        }
        return url;
    }

    /** Whether a sign-in of this method can have roles. Root on any host can create any account and group there. */
    public boolean allowsRoles(SignInMethod method) {
        return method != SignInMethod.HOST_ACCOUNT || !strict || hostAccountRoles;
    }

    /** The same settings, with or without the strict rules. */
    public SecuritySettings withStrict(boolean isStrict) {
        return new SecuritySettings(
                isStrict,
                hostAccountRoles,
                signInLifetime,
                signInIdleTimeout,
                accessRecordRetentionDays,
                portalUrl,
                secondFactor,
                verifyAgentlessHosts,
                groupsFollowDomains,
                restrictAuditors,
                preventLockouts,
                closeTunnels);
    }

    /** The same settings, with the strict rules and every further protection. */
    public SecuritySettings withAllProtections() {
        return new SecuritySettings(
                true,
                hostAccountRoles,
                signInLifetime,
                signInIdleTimeout,
                accessRecordRetentionDays,
                portalUrl,
                secondFactor,
                true,
                true,
                true,
                true,
                true);
    }

    /** The same settings, with roles for host accounts. */
    public SecuritySettings withHostAccountRoles() {
        return new SecuritySettings(
                strict,
                true,
                signInLifetime,
                signInIdleTimeout,
                accessRecordRetentionDays,
                portalUrl,
                secondFactor,
                verifyAgentlessHosts,
                groupsFollowDomains,
                restrictAuditors,
                preventLockouts,
                closeTunnels);
    }

    /** The same settings with another policy for second factors. */
    public SecuritySettings with(SecondFactorPolicy policy) {
        return new SecuritySettings(
                strict,
                hostAccountRoles,
                signInLifetime,
                signInIdleTimeout,
                accessRecordRetentionDays,
                portalUrl,
                policy,
                verifyAgentlessHosts,
                groupsFollowDomains,
                restrictAuditors,
                preventLockouts,
                closeTunnels);
    }
}
