package io.usher.node.gateway.config;

import io.usher.core.model.AddressRange;
import io.usher.node.config.AcmeSettings;
import io.usher.node.config.Address;
import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.gateway.directory.DirectorySettings.DirectBind;
import io.usher.node.gateway.directory.DirectorySyntax;
import io.usher.node.nla.WindowsDomain;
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

    static final Option<Boolean> HOST_ACCOUNTS = Option.optional(
            "sign-in.host-accounts",
            OptionTypes.BOOLEAN,
            "true",
            "Whether users can sign in with their accounts on the session hosts, verified through PAM.",
            "Default: true if neither a directory nor OpenID Connect is configured.");

    static final Option<List<URI>> SERVERS = Option.optional(
            "sign-in.directory.servers",
            new ListType<>(
                    OptionTypes.uri("ldaps://HOST or ldap://HOST, with or without a port", DirectorySyntax::isServer)),
            "['ldaps://dc1.corp.example', 'ldaps://dc2.corp.example']",
            "LDAP or Active Directory servers that verify passwords. If one does not respond, the",
            "gateway tries the next. With ldap://, StartTLS is required.");
    static final Option<Path> DIRECTORY_CA = Option.optional(
            "sign-in.directory.ca",
            OptionTypes.FILE,
            "/etc/usher/directory-ca.crt",
            "CA certificates for verifying the directory servers (PEM). Default: the JDK's trust store.");
    static final Option<String> BASE = Option.optional(
            "sign-in.directory.base",
            OptionTypes.text("DN", "a distinguished name, such as dc=corp,dc=example", DirectorySyntax::isName),
            "'dc=corp,dc=example'",
            "Base DN for user and group searches. Required if sign-in.directory.servers is set.");
    static final Option<String> SEARCH_ACCOUNT = Option.optional(
            "sign-in.directory.account",
            OptionTypes.NAME,
            "'usher@corp.example'",
            "Service account for user and group searches: a distinguished name or, in Active Directory,",
            "NAME@DOMAIN. It needs only read access. Set either this or bind-as.");
    static final Option<Path> SEARCH_PASSWORD = Option.optional(
            "sign-in.directory.password-file",
            OptionTypes.FILE,
            "/etc/usher/directory.password",
            "File with the password of the search account. It is read at each sign-in.");
    static final Option<String> BIND_AS = Option.optional(
            "sign-in.directory.bind-as",
            OptionTypes.text(
                    "TEMPLATE",
                    "{user}@DOMAIN, DOMAIN\\{user} or a distinguished name with " + DirectBind.USER,
                    DirectorySyntax::isTemplate),
            "'{user}@corp.example'",
            "Bind name template for binding as the user instead of with a search account, such as",
            "'uid={user},ou=people,dc=corp,dc=example'. Users must be able to read their own groups.");
    static final Option<String> NAME_ATTRIBUTE = Option.optional(
            "sign-in.directory.attribute",
            OptionTypes.text("ATTRIBUTE", "the name of an attribute, such as uid", DirectorySyntax::isAttribute),
            "uid",
            "Attribute that holds the user's account name on the hosts. Default: sAMAccountName in",
            "Active Directory, uid elsewhere.");

    static final Option<URI> ISSUER = Option.optional(
            "sign-in.oidc.issuer",
            OptionTypes.ISSUER,
            "https://login.example/realms/staff",
            "Issuer URL of the OpenID Connect provider. It must match the tokens' iss claim exactly.");
    static final Option<String> CLIENT_ID = Option.optional(
            "sign-in.oidc.client-id",
            OptionTypes.NAME,
            "usher-portal",
            "Client ID of the portal at the provider. Required if sign-in.oidc.issuer is set.");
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
    static final Option<List<String>> SCOPES = Option.implied(
            "sign-in.oidc.scopes",
            new ListType<>(OptionTypes.text(
                    "SCOPE", "one scope, without spaces", text -> text.matches("[!#-\\[\\]-~]{1,200}"))),
            List.of("profile"),
            "Scopes to request in addition to openid. Some providers also need 'groups'.");
    static final Option<String> USER_CLAIM = Option.implied(
            "sign-in.oidc.user-claim",
            OptionTypes.NAME,
            "preferred_username",
            "Claim that holds the user's account name on the hosts. Users must not be able to",
            "change it.");
    static final Option<String> WINDOWS_CLAIM = Option.optional(
            "sign-in.oidc.windows-claim",
            OptionTypes.NAME,
            "upn",
            "Claim that holds the user's account on Windows hosts, with or without a domain. Users",
            "must not be able to change it. Default: the user claim.");
    static final Option<List<String>> DOMAINS = Option.implied(
            "sign-in.oidc.domains",
            new ListType<>(OptionTypes.text(
                    "DOMAIN", "a domain, such as corp.example", text -> text.matches("[^\\s@\\\\]{1,253}"))),
            List.of(),
            "Domains allowed in user names from the provider. Other domains are refused; otherwise",
            "a guest vera@partner.example would get the desktop and roles of the user vera.");
    static final Option<String> GROUPS_CLAIM = Option.implied(
            "sign-in.oidc.groups-claim",
            OptionTypes.NAME,
            "groups",
            "Claim that lists the user's groups, or a path to it, such as realm_access.roles.");
    static final Option<Boolean> USER_INFO = Option.implied(
            "sign-in.oidc.userinfo",
            OptionTypes.BOOLEAN,
            true,
            "Whether to query the provider's UserInfo endpoint if the ID token lacks the name or the",
            "groups. Set it to false for AD FS.");

    static final Option<String> WINDOWS_DOMAIN = Option.optional(
            "windows.domain",
            OptionTypes.text("DOMAIN", "a domain, such as corp.example or CORP", WindowsDomain::isName),
            "corp.example",
            "Windows domain of users whose names have none, at hosts that require NLA. Kerberos needs",
            "its DNS name; a NetBIOS name allows only NTLM. Default: the hosts' local accounts.");

    static final Option<String> NETBIOS_NAME = Option.optional(
            "windows.netbios-name",
            OptionTypes.text("NAME", "a name of up to 15 characters, such as ACME", WindowsDomain::isNetbiosName),
            "ACME",
            "NetBIOS name of windows.domain, so that accounts written with it use Kerberos. Default:",
            "the first label of windows.domain.");

    static final Option<List<String>> DOMAIN_CONTROLLERS = Option.optional(
            "windows.domain-controllers",
            new ListType<>(OptionTypes.text("HOST", "a host name or an IP address", WindowsDomain::isController)),
            "['dc1.corp.example', 'dc2.corp.example']",
            "Kerberos servers of windows.domain, at TCP port 88. Default: those in its DNS SRV records.");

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
