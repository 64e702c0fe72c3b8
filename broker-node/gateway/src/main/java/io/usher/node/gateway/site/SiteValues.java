package io.usher.node.gateway.site;

import io.usher.node.files.SecretSource;
import io.usher.node.gateway.config.ExporterConfig;
import io.usher.node.gateway.directory.DirectorySettings;
import io.usher.node.oidc.OidcClientSettings;
import io.usher.node.oidc.OidcSettings;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.DirectorySection;
import io.usher.node.siteconfig.section.ExporterSection;
import io.usher.node.siteconfig.section.OidcSection;
import io.usher.node.tls.TrustSource;
import java.util.Optional;

/** Turns sections of the site's configuration into the settings that a gateway's file would give. */
final class SiteValues {
    private SiteValues() {}

    static DirectorySettings directory(ConfigValues values) {
        return new DirectorySettings(
                values.get(DirectorySection.SERVERS),
                trust(values, DirectorySection.CA),
                values.get(DirectorySection.BASE),
                values.isSet(DirectorySection.BIND_AS)
                        ? new DirectorySettings.DirectBind(values.get(DirectorySection.BIND_AS))
                        : new DirectorySettings.SearchAccount(
                                values.get(DirectorySection.ACCOUNT),
                                secret(values, DirectorySection.PASSWORD).orElseThrow()),
                values.find(DirectorySection.ATTRIBUTE));
    }

    static OidcClientSettings provider(ConfigValues values) {
        return new OidcClientSettings(
                new OidcSettings(
                        values.get(OidcSection.ISSUER),
                        values.get(OidcSection.CLIENT_ID),
                        trust(values, OidcSection.CA),
                        values.get(OidcSection.USER_CLAIM),
                        values.get(OidcSection.GROUPS_CLAIM)),
                secret(values, OidcSection.CLIENT_SECRET),
                values.get(OidcSection.SCOPES),
                values.get(OidcSection.DOMAINS),
                values.get(OidcSection.HOSTED_DOMAINS),
                values.get(OidcSection.USER_INFO),
                values.find(OidcSection.WINDOWS_CLAIM));
    }

    static Optional<ExporterConfig> exporter(ConfigValues values) {
        return values.find(ExporterSection.POOLS)
                .map(pools -> new ExporterConfig(
                        pools,
                        Math.toIntExact(values.get(ExporterSection.PORT)),
                        trust(values, ExporterSection.CA).orElseThrow(),
                        values.get(ExporterSection.USER),
                        secret(values, ExporterSection.PASSWORD)));
    }

    static Optional<TrustSource> trust(ConfigValues values, ConfigKey<String> key) {
        return values.find(key).map(pem -> new TrustSource.Inline(key.name(), pem));
    }

    private static Optional<SecretSource> secret(ConfigValues values, ConfigKey<String> key) {
        return values.find(key).map(value -> new SecretSource.Inline(key.name(), value));
    }
}
