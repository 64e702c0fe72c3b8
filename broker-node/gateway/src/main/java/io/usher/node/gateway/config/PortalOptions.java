package io.usher.node.gateway.config;

import io.usher.core.model.AddressRange;
import io.usher.node.config.AcmeSettings;
import io.usher.node.config.Address;
import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.gateway.directory.DirectorySyntax;
import io.usher.node.siteconfig.section.DirectorySection;
import io.usher.node.siteconfig.section.HostAccountsSection;
import io.usher.node.siteconfig.section.OidcSection;
import io.usher.node.siteconfig.section.WindowsSection;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/** The options of {@code usher gateway} for its portal, each declared once. */
final class PortalOptions {
    static final Option<Address> LISTEN = Option.optional(
            "portal.listen",
            OptionTypes.ADDRESS,
            "0.0.0.0:443",
            "Listen address of the web portal, where users sign in and open their desktops. The gateway",
            "also needs the 'portal' role. TLS is required unless this is a loopback address.");
    static final Option<Path> CERTIFICATE = Option.optional(
            "portal.certificate",
            OptionTypes.FILE,
            "/etc/usher/portal.crt",
            "Certificate chain that the portal presents to browsers (PEM). Default: tls.certificate or,",
            "if tls.directory is set, a certificate for portal.names that the gateway creates and",
            "renews.");
    static final Option<Path> KEY = Option.optional(
            "portal.key", OptionTypes.FILE, "/etc/usher/portal.key", "Private key of portal.certificate (PEM).");
    static final Option<List<String>> NAMES = Option.optional(
            "portal.names",
            new ListType<>(OptionTypes.HOST),
            "['desktops.example.net', '10.0.0.7']",
            "Host names and IP addresses in the generated portal certificate. Default: the host of",
            "portal.listen. After a change, browsers must trust the new portal-ca.crt.");
    static final Option<String> RESOURCE = Option.optional(
            "portal.resource",
            OptionTypes.IDENTIFIER_TEXT,
            "desktop",
            "The published resource for RDP clients that connect to the portal's port.");
    static final Option<List<AddressRange>> PROXIES = Option.optional(
            "portal.proxies",
            new ListType<>(OptionTypes.NETWORK),
            "['10.0.0.5']",
            "Addresses or networks of reverse proxies, such as nginx. The portal takes the browser's",
            "address from their X-Forwarded-For header, which they must set, and trusts their",
            "X-Forwarded-Proto.");
    static final Option<URI> PUBLIC_URL = Option.optional(
            "portal.public-url",
            OptionTypes.uri("https://HOST or https://HOST:PORT, without a path", PortalOptions::isOrigin),
            "https://desktops.example.net",
            "Address at which users open the portal through a reverse proxy. Required if the proxy",
            "does not pass on the host name and port in the Host header.");
    static final Option<PortalConfig.RdpFiles> RDP_FILES = Option.optional(
            "portal.rdp-files",
            OptionTypes.choice("ROUTE", PortalConfig.RdpFiles.class),
            "direct",
            "Where downloaded .rdp files connect: gateway, through the portal's address, whose",
            "certificate the clients must trust; or direct, to the host. Default: gateway.");

    static final Option<URI> ACME_DIRECTORY = Option.optional(
            "portal.acme.directory",
            OptionTypes.uri(AcmeSettings.DIRECTORY_FORM, AcmeSettings::isDirectory),
            "https://ca.example/acme/directory",
            "Directory URL of an ACME CA from which the gateway gets and renews a trusted certificate.",
            "Setting it agrees to the CA's terms of service.");
    static final Option<List<String>> ACME_NAMES = Option.optional(
            "portal.acme.names",
            new ListType<>(
                    OptionTypes.text("NAME", "a DNS name, such as desk.example.net", AcmeSettings::isDomainName)),
            "['desktops.example.net']",
            "The names in that certificate, from portal.names. The CA must reach port 443 of each.");
    static final Option<String> ACME_EMAIL = Option.optional(
            "portal.acme.email",
            OptionTypes.text("ADDRESS", AcmeSettings.EMAIL_FORM, AcmeSettings::isEmail),
            "'it@corp.example'",
            "Contact address of the gateway's account at the ACME CA, used when the account is created.");
    static final Option<Path> ACME_CA = Option.optional(
            "portal.acme.ca",
            OptionTypes.FILE,
            "/etc/usher/acme-ca.crt",
            "CA certificates for verifying the ACME directory (PEM). Default: the JDK's trust store.");

    static final Option<Boolean> HOST_ACCOUNTS = HostAccountsSection.ENABLED.option();

    static final Option<List<URI>> SERVERS = DirectorySection.SERVERS.option();
    static final Option<Path> DIRECTORY_CA = DirectorySection.CA.asFile("/etc/usher/directory-ca.crt");
    static final Option<String> BASE = DirectorySection.base(DirectorySyntax::isName);
    static final Option<String> SEARCH_ACCOUNT = DirectorySection.ACCOUNT.option();
    static final Option<Path> SEARCH_PASSWORD = Option.optional(
            "sign-in.directory.password-file",
            OptionTypes.FILE,
            "/etc/usher/directory.password",
            "File with the password of the search account. It is read at each sign-in.");
    static final Option<String> BIND_AS = DirectorySection.bindAs(DirectorySyntax::isName);
    static final Option<String> NAME_ATTRIBUTE = DirectorySection.ATTRIBUTE.option();

    static final Option<URI> ISSUER = OidcSection.ISSUER.option();
    static final Option<String> CLIENT_ID = OidcSection.CLIENT_ID.option();
    static final Option<Path> CLIENT_SECRET = Option.optional(
            "sign-in.oidc.client-secret-file",
            OptionTypes.FILE,
            "/etc/usher/oidc.secret",
            "File with the client secret, read at each sign-in. Omit it for a public client.");
    static final Option<Path> ISSUER_CA = Option.optional(
            "sign-in.oidc.ca",
            OptionTypes.FILE,
            "/etc/usher/issuer-ca.crt",
            "CA certificates for verifying the provider (PEM). Default: the JDK's trust store.");
    static final Option<List<String>> SCOPES = OidcSection.SCOPES.option();
    static final Option<String> USER_CLAIM = OidcSection.USER_CLAIM.option();
    static final Option<String> WINDOWS_CLAIM = OidcSection.WINDOWS_CLAIM.option();
    static final Option<List<String>> DOMAINS = OidcSection.DOMAINS.option();
    static final Option<List<String>> HOSTED_DOMAINS = OidcSection.HOSTED_DOMAINS.option();
    static final Option<String> GROUPS_CLAIM = OidcSection.GROUPS_CLAIM.option();
    static final Option<Boolean> USER_INFO = OidcSection.USER_INFO.option();

    static final Option<String> WINDOWS_DOMAIN = WindowsSection.DOMAIN.option();

    static final Option<String> NETBIOS_NAME = WindowsSection.NETBIOS_NAME.option();

    static final Option<List<String>> DOMAIN_CONTROLLERS = WindowsSection.CONTROLLERS.option();

    static final List<Option<?>> ALL = List.of(
            LISTEN,
            CERTIFICATE,
            KEY,
            NAMES,
            RESOURCE,
            PROXIES,
            PUBLIC_URL,
            RDP_FILES,
            ACME_DIRECTORY,
            ACME_NAMES,
            ACME_EMAIL,
            ACME_CA,
            HOST_ACCOUNTS,
            SERVERS,
            DIRECTORY_CA,
            BASE,
            SEARCH_ACCOUNT,
            SEARCH_PASSWORD,
            BIND_AS,
            NAME_ATTRIBUTE,
            ISSUER,
            CLIENT_ID,
            CLIENT_SECRET,
            ISSUER_CA,
            SCOPES,
            USER_CLAIM,
            WINDOWS_CLAIM,
            DOMAINS,
            HOSTED_DOMAINS,
            GROUPS_CLAIM,
            USER_INFO,
            WINDOWS_DOMAIN,
            NETBIOS_NAME,
            DOMAIN_CONTROLLERS);

    private PortalOptions() {}

    private static boolean isOrigin(URI uri) {
        return uri.toString().matches("https://[^/?#@]+/?") && uri.getHost() != null;
    }
}
