package io.usher.node.gateway.config;

import io.usher.node.config.AcmeSettings;
import io.usher.node.config.Address;
import io.usher.node.config.ClientTls;
import io.usher.node.config.TlsFiles;
import io.usher.node.config.option.Checks;
import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.Settings;
import io.usher.node.files.SecretSource;
import io.usher.node.gateway.directory.DirectorySettings;
import io.usher.node.nla.WindowsDomain;
import io.usher.node.oidc.OidcClientSettings;
import io.usher.node.oidc.OidcSettings;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.tls.TrustSource;
import java.util.List;
import java.util.Optional;

/** Validates the portal's options against each other and builds a {@link PortalConfig}. */
final class PortalConfiguration {
    private final Settings settings;

    PortalConfiguration(Settings settings) {
        this.settings = settings;
    }

    void check(ConfigErrors complaints) {
        Checks checks = new Checks(settings, complaints);
        List.of(
                        PortalOptions.CERTIFICATE,
                        PortalOptions.NAMES,
                        PortalOptions.RESOURCE,
                        PortalOptions.PROXIES,
                        PortalOptions.PUBLIC_URL,
                        PortalOptions.RDP_FILES,
                        PortalOptions.HOST_ACCOUNTS,
                        PortalOptions.SERVERS,
                        PortalOptions.ISSUER)
                .forEach(option -> checks.needs(option, PortalOptions.LISTEN));
        List.of(
                        PortalOptions.CERTIFICATE,
                        PortalOptions.KEY,
                        PortalOptions.DIRECTORY_CA,
                        PortalOptions.SEARCH_PASSWORD,
                        PortalOptions.CLIENT_SECRET,
                        PortalOptions.ISSUER_CA)
                .forEach(checks::readable);
        checks.allOrNone(List.of(PortalOptions.CERTIFICATE, PortalOptions.KEY));
        settings.find(PortalOptions.LISTEN).ifPresent(listen -> checkTls(listen, complaints));
        checkAcme(checks, complaints);
        checkDirectory(checks, complaints);
        checkWindows(checks, complaints);
        section("sign-in.oidc.").forEach(option -> checks.needs(option, PortalOptions.ISSUER));
        checks.needs(PortalOptions.ISSUER, PortalOptions.CLIENT_ID);
        if (!settings.find(PortalOptions.HOST_ACCOUNTS).orElse(true) && !hasOtherWay()) {
            complain(
                    complaints,
                    PortalOptions.HOST_ACCOUNTS,
                    "no sign-in method is enabled; remove it, or set sign-in.directory.servers or sign-in.oidc.issuer");
        }
    }

    private void checkTls(Address listen, ConfigErrors complaints) {
        boolean hasCertificate =
                settings.isGiven(PortalOptions.CERTIFICATE) || settings.isGiven(GatewayOptions.TLS.certificate());
        if (!hasCertificate && !listen.isLoopback()) {
            complain(
                    complaints,
                    PortalOptions.LISTEN,
                    listen + " is not a loopback address, so TLS is required; set portal.certificate and portal.key");
        }
        if (settings.isGiven(PortalOptions.NAMES) && !settings.isGiven(GatewayOptions.TLS.directory())) {
            complain(complaints, PortalOptions.NAMES, "requires tls.directory; set it or remove this option");
        }
        if (settings.find(PortalOptions.NAMES).filter(List::isEmpty).isPresent()) {
            complain(complaints, PortalOptions.NAMES, "expected at least one name, found none");
        }
        if (makesCertificate() && listen.isWildcard() && !settings.isGiven(PortalOptions.NAMES)) {
            complain(
                    complaints,
                    PortalOptions.LISTEN,
                    listen + " has no host name for the certificate; set portal.names, or portal.certificate and"
                            + " portal.key");
        }
    }

    private void checkAcme(Checks checks, ConfigErrors complaints) {
        section("portal.acme.").forEach(option -> checks.needs(option, PortalOptions.ACME_DIRECTORY));
        checks.needs(PortalOptions.ACME_DIRECTORY, PortalOptions.ACME_NAMES);
        checks.needs(PortalOptions.ACME_DIRECTORY, PortalOptions.NAMES);
        checks.readable(PortalOptions.ACME_CA);
        if (settings.isGiven(PortalOptions.ACME_DIRECTORY) && settings.isGiven(PortalOptions.CERTIFICATE)) {
            complain(complaints, PortalOptions.ACME_DIRECTORY, "conflicts with portal.certificate; remove one of them");
        }
        List<String> known = settings.find(PortalOptions.NAMES).orElse(List.of());
        settings.find(PortalOptions.ACME_NAMES)
                .filter(names -> names.isEmpty() || !known.containsAll(names))
                .ifPresent(names ->
                        complain(complaints, PortalOptions.ACME_NAMES, "expected one or more of portal.names"));
    }

    private void checkDirectory(Checks checks, ConfigErrors complaints) {
        section("sign-in.directory.").forEach(option -> checks.needs(option, PortalOptions.SERVERS));
        checks.needs(PortalOptions.SERVERS, PortalOptions.BASE);
        checks.needs(PortalOptions.SEARCH_ACCOUNT, PortalOptions.SEARCH_PASSWORD);
        checks.needs(PortalOptions.SEARCH_PASSWORD, PortalOptions.SEARCH_ACCOUNT);
        if (settings.find(PortalOptions.SERVERS).filter(List::isEmpty).isPresent()) {
            complain(complaints, PortalOptions.SERVERS, "expected at least one server, found none");
        }
        boolean isDirect = settings.isGiven(PortalOptions.BIND_AS);
        if (settings.isGiven(PortalOptions.SERVERS) && isDirect == settings.isGiven(PortalOptions.SEARCH_ACCOUNT)) {
            complain(
                    complaints,
                    PortalOptions.SERVERS,
                    "expected either " + PortalOptions.SEARCH_ACCOUNT.key() + " or " + PortalOptions.BIND_AS.key()
                            + ", found " + (isDirect ? "both" : "neither"));
        }
    }

    private void checkWindows(Checks checks, ConfigErrors complaints) {
        checks.needs(PortalOptions.WINDOWS_DOMAIN, PortalOptions.LISTEN);
        String domain = settings.find(PortalOptions.WINDOWS_DOMAIN).orElse("");
        for (Option<?> option : List.of(PortalOptions.NETBIOS_NAME, PortalOptions.DOMAIN_CONTROLLERS)) {
            if (settings.isGiven(option) && !WindowsDomain.isDnsName(domain)) {
                complain(complaints, option, "requires the domain's DNS name, such as corp.example, in windows.domain");
            }
        }
    }

    private static List<Option<?>> section(String prefix) {
        return PortalOptions.ALL.stream()
                .filter(option -> option.key().startsWith(prefix))
                .toList();
    }

    private void complain(ConfigErrors complaints, Option<?> option, String text) {
        complaints.add(settings.place(option), option.key() + ": " + text);
    }

    private boolean hasOtherWay() {
        return settings.isGiven(PortalOptions.SERVERS) || settings.isGiven(PortalOptions.ISSUER);
    }

    private boolean makesCertificate() {
        return settings.isGiven(GatewayOptions.TLS.directory()) && !settings.isGiven(PortalOptions.CERTIFICATE);
    }

    /** Builds the configuration from validated settings; empty if there is no portal. */
    Optional<PortalConfig> config() {
        return settings.find(PortalOptions.LISTEN)
                .map(listen -> new PortalConfig(
                        listen,
                        tls(listen),
                        new PortalConfig.Proxies(
                                settings.find(PortalOptions.PROXIES).orElse(List.of()),
                                settings.find(PortalOptions.PUBLIC_URL)),
                        settings.find(PortalOptions.RDP_FILES).orElse(PortalConfig.RdpFiles.GATEWAY),
                        settings.find(PortalOptions.RESOURCE),
                        settings.isGiven(PortalOptions.HOST_ACCOUNTS) || hasOtherWay(),
                        settings.find(PortalOptions.HOST_ACCOUNTS).orElse(!hasOtherWay()),
                        directory(),
                        oidc(),
                        new WindowsDomain(
                                settings.find(PortalOptions.WINDOWS_DOMAIN).orElse(""),
                                settings.find(PortalOptions.NETBIOS_NAME).orElse(""),
                                settings.find(PortalOptions.DOMAIN_CONTROLLERS).orElse(List.of()))));
    }

    private Optional<PortalConfig.Tls> tls(Address listen) {
        if (makesCertificate()) {
            TlsDirectory own = new TlsDirectory(settings.get(GatewayOptions.TLS.directory()));
            List<String> names = settings.find(PortalOptions.NAMES).orElse(List.of(listen.host()));
            return Optional.of(new PortalConfig.Tls(own.portalCertificate(), own.portalKey(), names, acme()));
        }
        return settings.find(PortalOptions.CERTIFICATE)
                .map(chain -> new TlsFiles(chain, settings.get(PortalOptions.KEY)))
                .or(() -> GatewayOptions.TLS.in(settings).map(ClientTls::files))
                .map(files -> new PortalConfig.Tls(files.certificate(), files.key(), List.of(), Optional.empty()));
    }

    private Optional<AcmeSettings> acme() {
        return settings.find(PortalOptions.ACME_DIRECTORY)
                .map(directory -> new AcmeSettings(
                        directory,
                        settings.get(PortalOptions.ACME_NAMES),
                        settings.find(PortalOptions.ACME_EMAIL),
                        settings.find(PortalOptions.ACME_CA)));
    }

    private Optional<DirectorySettings> directory() {
        return settings.find(PortalOptions.SERVERS)
                .map(servers -> new DirectorySettings(
                        servers,
                        settings.find(PortalOptions.DIRECTORY_CA).map(TrustSource.InFile::new),
                        settings.get(PortalOptions.BASE),
                        settings.isGiven(PortalOptions.BIND_AS)
                                ? new DirectorySettings.DirectBind(settings.get(PortalOptions.BIND_AS))
                                : new DirectorySettings.SearchAccount(
                                        settings.get(PortalOptions.SEARCH_ACCOUNT),
                                        new SecretSource.InFile(settings.get(PortalOptions.SEARCH_PASSWORD))),
                        settings.find(PortalOptions.NAME_ATTRIBUTE)));
    }

    private Optional<OidcClientSettings> oidc() {
        return settings.find(PortalOptions.ISSUER)
                .map(issuer -> new OidcClientSettings(
                        new OidcSettings(
                                issuer,
                                settings.get(PortalOptions.CLIENT_ID),
                                settings.find(PortalOptions.ISSUER_CA).map(TrustSource.InFile::new),
                                settings.get(PortalOptions.USER_CLAIM),
                                settings.get(PortalOptions.GROUPS_CLAIM)),
                        settings.find(PortalOptions.CLIENT_SECRET).map(SecretSource.InFile::new),
                        settings.get(PortalOptions.SCOPES),
                        settings.get(PortalOptions.DOMAINS),
                        settings.get(PortalOptions.HOSTED_DOMAINS),
                        settings.get(PortalOptions.USER_INFO),
                        settings.find(PortalOptions.WINDOWS_CLAIM)));
    }
}
