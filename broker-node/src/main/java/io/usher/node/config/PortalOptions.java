package io.usher.node.config;

import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.directory.DirectorySettings.DirectBind;
import io.usher.node.directory.DirectorySyntax;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/** The options of {@code usher gateway} for its portal, each declared once. */
final class PortalOptions {
    static final Option<Address> LISTEN = Option.optional(
            "portal.listen",
            OptionTypes.ADDRESS,
            "0.0.0.0:443",
            "Address of the portal, where people sign in with a browser and open their desktops. The",
            "gateway then needs the role 'portal', too. Beyond loopback the portal requires TLS.");
    static final Option<Path> CERTIFICATE = Option.optional(
            "portal.certificate",
            OptionTypes.FILE,
            "/etc/usher/portal.crt",
            "Certificate chain that the portal presents to browsers, PEM. Without it, tls.certificate,",
            "or with tls.directory one that the gateway makes and renews there for portal.names.");
    static final Option<Path> KEY = Option.optional(
            "portal.key", OptionTypes.FILE, "/etc/usher/portal.key", "Private key of portal.certificate, PEM.");
    static final Option<List<String>> NAMES = Option.optional(
            "portal.names",
            new ListType<>(OptionTypes.HOST),
            "['desktops.example.net', '10.0.0.7']",
            "Names and addresses in the certificate that the gateway makes. Default: the host of",
            "portal.listen. After a change, browsers must be given the new portal-ca.crt.");
    static final Option<String> RESOURCE = Option.optional(
            "portal.resource",
            OptionTypes.IDENTIFIER_TEXT,
            "desktop",
            "The published resource for RDP clients that connect to the port of the portal.");

    static final Option<Boolean> HOST_ACCOUNTS = Option.optional(
            "sign-in.host-accounts",
            OptionTypes.BOOLEAN,
            "true",
            "Whether people sign in with the accounts that they have on the hosts, checked by PAM",
            "there. Default: true if neither a directory nor OpenID Connect is configured.");

    static final Option<List<URI>> SERVERS = Option.optional(
            "sign-in.directory.servers",
            new ListType<>(
                    OptionTypes.uri("ldaps://HOST or ldap://HOST, with or without a port", DirectorySyntax::isServer)),
            "['ldaps://dc1.corp.example', 'ldaps://dc2.corp.example']",
            "Servers of the directory that checks passwords, LDAP or Active Directory. If one does not",
            "answer, the gateway asks the next. With ldap:// it requires StartTLS.");
    static final Option<Path> DIRECTORY_CA = Option.optional(
            "sign-in.directory.ca",
            OptionTypes.FILE,
            "/etc/usher/directory-ca.crt",
            "Authorities that sign the certificates of the servers, PEM. Without it, those that the JDK",
            "trusts.");
    static final Option<String> BASE = Option.optional(
            "sign-in.directory.base",
            OptionTypes.text("DN", "a distinguished name, such as dc=corp,dc=example", DirectorySyntax::isName),
            "'dc=corp,dc=example'",
            "The entry below which people and their groups are searched. Required with servers.");
    static final Option<String> SEARCH_ACCOUNT = Option.optional(
            "sign-in.directory.account",
            OptionTypes.NAME,
            "'usher@corp.example'",
            "The account that finds people and groups: a distinguished name, or in Active Directory",
            "NAME@DOMAIN. It only reads. Set either this or bind-as.");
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
            "Without a search account: the name with which people bind themselves, such as",
            "'uid={user},ou=people,dc=corp,dc=example'. They must be allowed to read their groups.");
    static final Option<String> NAME_ATTRIBUTE = Option.optional(
            "sign-in.directory.attribute",
            OptionTypes.text("ATTRIBUTE", "the name of an attribute, such as uid", DirectorySyntax::isAttribute),
            "uid",
            "The attribute with the name that a person has on the hosts. Default: sAMAccountName in",
            "Active Directory, uid elsewhere.");

    static final Option<URI> ISSUER = Option.optional(
            "sign-in.oidc.issuer",
            OptionTypes.ISSUER,
            "https://login.example/realms/staff",
            "OpenID Connect provider at which people sign in. Write it exactly as its tokens do.");
    static final Option<String> CLIENT_ID = Option.optional(
            "sign-in.oidc.client-id",
            OptionTypes.NAME,
            "usher-portal",
            "Id of the portal at the provider. Required with an issuer.");
    static final Option<Path> CLIENT_SECRET = Option.optional(
            "sign-in.oidc.client-secret-file",
            OptionTypes.FILE,
            "/etc/usher/oidc.secret",
            "File with the secret of the client, read at each sign-in. A public client has none.");
    static final Option<Path> ISSUER_CA = Option.optional(
            "sign-in.oidc.ca",
            OptionTypes.FILE,
            "/etc/usher/issuer-ca.crt",
            "Authorities that sign the certificate of the provider, PEM. Without it, those that the JDK",
            "trusts.");
    static final Option<List<String>> SCOPES = Option.implied(
            "sign-in.oidc.scopes",
            new ListType<>(OptionTypes.text(
                    "SCOPE", "one scope, without spaces", text -> text.matches("[!#-\\[\\]-~]{1,200}"))),
            List.of("profile"),
            "Scopes that the portal asks for beside openid. Some providers need 'groups', too.");
    static final Option<String> USER_CLAIM = Option.implied(
            "sign-in.oidc.user-claim",
            OptionTypes.NAME,
            "preferred_username",
            "The claim with the name that a person has on the hosts. People must not be able to",
            "change it.");
    static final Option<List<String>> DOMAINS = Option.implied(
            "sign-in.oidc.domains",
            new ListType<>(OptionTypes.text(
                    "DOMAIN", "a domain, such as corp.example", text -> text.matches("[^\\s@\\\\]{1,253}"))),
            List.of(),
            "Domains that names from the provider may have. Names with another one are refused, since",
            "a guest vera@partner.example would get the desktop and the roles of vera.");
    static final Option<String> GROUPS_CLAIM = Option.implied(
            "sign-in.oidc.groups-claim", OptionTypes.NAME, "groups", "The claim that lists a person's groups.");

    static final List<Option<?>> ALL = List.of(
            LISTEN,
            CERTIFICATE,
            KEY,
            NAMES,
            RESOURCE,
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
            DOMAINS,
            GROUPS_CLAIM);

    private PortalOptions() {}
}
