package io.usher.node.api.consequence;

import io.usher.core.model.broker.SiteConfig;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.security.SecuritySettings;
import io.usher.core.model.security.SignInMethod;
import io.usher.node.configstore.ConfiguredMethods;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.section.BackupSection;
import io.usher.node.siteconfig.section.HostAccountsSection;
import io.usher.node.siteconfig.section.MailSection;
import io.usher.node.siteconfig.section.OidcSection;
import io.usher.node.wire.Plural;
import io.usher.proto.v1.Consequence.Kind;
import java.util.List;
import java.util.Set;

/** Which security settings and keys of the configuration a change weakens. A copy leaves these subjects out. */
record ProtectionEffects(Transition change, Findings found) {

    void find() {
        SecuritySettings was = change.before().securitySettings();
        SecuritySettings is = change.after().securitySettings();
        signIns(was, is);
        if (was.secondFactor().required()) {
            secondFactor(was.secondFactor(), is.secondFactor());
        }
        if (is.accessRecordRetentionDays() < was.accessRecordRetentionDays()) {
            String text = "deletes the access record after " + Plural.of(is.accessRecordRetentionDays(), "day")
                    + " instead of " + was.accessRecordRetentionDays();
            found.add(Effect.grave(Kind.KIND_RECORDS_DELETED, text), "access_record_retention_days", "");
        }
        weakens(
                change.before().siteSettings().userDomains().domainsKept()
                        && !change.after().siteSettings().userDomains().domainsKept(),
                "user_domains",
                "gives names without a domain to the users of the site's own domain, with their sessions and desktops");
        configuration(change.before().config(), change.after().config());
    }

    private void signIns(SecuritySettings was, SecuritySettings is) {
        weakens(
                is.hostAccountRoles() && !was.hostAccountRoles(),
                "host_account_roles",
                "lets root on any host create an account that has a role");
        weakens(
                is.signInLifetime().compareTo(was.signInLifetime()) > 0,
                "sign_in_lifetime",
                "lets sign-ins last longer");
        weakens(
                !was.signInIdleTimeout().isZero()
                        && (is.signInIdleTimeout().isZero()
                                || is.signInIdleTimeout().compareTo(was.signInIdleTimeout()) > 0),
                "sign_in_idle_timeout",
                "lets unused sign-ins last longer");
    }

    private void secondFactor(SecondFactorPolicy was, SecondFactorPolicy is) {
        weakens(!is.required(), "second_factor_required", "turns the second factor off");
        weakens(
                was.enrollUntil().isPresent()
                        && is.enrollUntil()
                                .map(end -> end.isAfter(was.enrollUntil().get().max(change.now())))
                                .orElse(true),
                "enroll_end_time",
                "lets users set up a second factor with their password alone for longer");
        weakens(
                !was.exemptNetworks().containsAll(is.exemptNetworks()),
                "second_factor_exempt_networks",
                "exempts other networks from the second factor");
        weakens(
                !was.providerClaims().containsAll(is.providerClaims()),
                "second_factor_claims",
                "accepts other claims of the identity provider as a second factor");
    }

    private void configuration(SiteConfig was, SiteConfig is) {
        Set<SignInMethod> methods = new ConfiguredMethods(is).enabled();
        weakens(
                methods.size() > 1
                        && methods.contains(SignInMethod.HOST_ACCOUNT)
                        && !new ConfiguredMethods(was).enabled().contains(SignInMethod.HOST_ACCOUNT),
                HostAccountsSection.ENABLED.name(),
                "accepts accounts of hosts beside the other ways to sign in, and root on any host can create one");
        String domains = OidcSection.HOSTED_DOMAINS.name();
        weakens(
                methods.contains(SignInMethod.OPENID_CONNECT)
                        // With Google they then follow the domains of user names.
                        && !is.values(OidcSection.ISSUER.name()).contains("https://accounts.google.com")
                        && was.find(domains).isPresent()
                        && is.find(domains).isEmpty(),
                domains,
                "accepts accounts of the identity provider from any hosted domain");
        String encryption = MailSection.ENCRYPTION.name();
        weakens(
                was.find(MailSection.SERVER.name()).isPresent()
                        && is.values(encryption).contains("none")
                        && !was.values(encryption).contains("none"),
                encryption,
                "sends mail without encryption");
        backups(was, is);
    }

    private void backups(SiteConfig was, SiteConfig is) {
        if (!value(was, BackupSection.ENABLED)) {
            return;
        }
        weakens(!value(is, BackupSection.ENABLED), BackupSection.ENABLED.name(), "turns backups off");
        String passphrase = BackupSection.PASSPHRASE.name();
        weakens(
                was.find(passphrase).isPresent() && is.find(passphrase).isEmpty(),
                passphrase,
                "leaves the site's keys out of backups");
        long kept = value(is, BackupSection.KEEP);
        if (kept < value(was, BackupSection.KEEP)) {
            String text = "keeps " + kept + " backups instead of " + value(was, BackupSection.KEEP);
            found.add(Effect.grave(Kind.KIND_RECORDS_DELETED, text), BackupSection.KEEP.name(), "");
        }
    }

    private static <T> T value(SiteConfig config, ConfigKey<T> key) {
        List<String> given = config.values(key.name());
        return key.parse(given.isEmpty() ? key.defaultTexts() : given);
    }

    private void weakens(boolean isSo, String setting, String text) {
        if (isSo) {
            found.add(Effect.grave(Kind.KIND_PROTECTION_WEAKENED, text), setting, "");
        }
    }
}
