package io.usher.node.api.security;

import io.usher.core.model.broker.Site;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.SecuritySettings;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.Times;
import java.time.Duration;
import java.util.function.Supplier;

/** Maps the security settings. */
final class SecuritySettingsMapping {

    private static final SecuritySettings DEFAULTS = SecuritySettings.DEFAULTS;

    private SecuritySettingsMapping() {}

    /** Reads the settings; fields without a value get their default. */
    static Supplier<SecuritySettings> read(FieldChecks checks, io.usher.proto.v1.SecuritySettings given) {
        Supplier<Duration> lifetime = checks.check(
                "security_settings.sign_in_lifetime",
                () -> given.hasSignInLifetime()
                        ? SecuritySettings.requireLifetime(Times.duration(given.getSignInLifetime()))
                        : DEFAULTS.signInLifetime());
        Supplier<Duration> idleTimeout = checks.check(
                "security_settings.sign_in_idle_timeout",
                () -> SecuritySettings.requireIdleTimeout(Times.duration(given.getSignInIdleTimeout())));
        Supplier<Integer> retention = checks.check(
                "security_settings.access_record_retention_days",
                () -> given.getAccessRecordRetentionDays() == 0
                        ? DEFAULTS.accessRecordRetentionDays()
                        : SecuritySettings.requireRetention(given.getAccessRecordRetentionDays()));
        Supplier<String> portalUrl = checks.check(
                "security_settings.portal_url", () -> SecuritySettings.requirePortalUrl(given.getPortalUrl()));
        Supplier<SecondFactorPolicy> secondFactor = SecondFactorPolicyMapping.read(checks, given);
        return () -> new SecuritySettings(
                given.getStrict(),
                given.getHostAccountRoles(),
                lifetime.get(),
                idleTimeout.get(),
                retention.get(),
                portalUrl.get(),
                secondFactor.get(),
                given.getVerifyAgentlessHosts(),
                given.getGroupsFollowDomains(),
                given.getRestrictAuditors(),
                given.getPreventLockouts(),
                given.getCloseTunnels());
    }

    static io.usher.proto.v1.SecuritySettings toProto(Site site) {
        SecuritySettings settings = site.securitySettings();
        return io.usher.proto.v1.SecuritySettings.newBuilder()
                .mergeFrom(SecondFactorPolicyMapping.toProto(settings.secondFactor()))
                .setName("securitySettings")
                .setEtag(site.changed().toString())
                .setStrict(settings.strict())
                .setGroupsFollowDomains(settings.groupsFollowDomains())
                .setRestrictAuditors(settings.restrictAuditors())
                .setHostAccountRoles(settings.hostAccountRoles())
                .setSignInLifetime(Times.of(settings.signInLifetime()))
                .setSignInIdleTimeout(Times.of(settings.signInIdleTimeout()))
                .setAccessRecordRetentionDays(settings.accessRecordRetentionDays())
                .setPortalUrl(settings.portalUrl())
                .setCloseTunnels(settings.closeTunnels())
                .setPreventLockouts(settings.preventLockouts())
                .setVerifyAgentlessHosts(settings.verifyAgentlessHosts())
                .build();
    }
}
