package io.usher.node.siteconfig.section;

import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import java.net.URI;
import java.util.List;
import java.util.Set;

/** The OpenID Connect provider of the portals. */
public final class OidcSection implements ConfigSection {
    public static final ConfigKey<URI> ISSUER = ConfigKey.of(
            "Issuer URL",
            Option.optional(
                    "sign-in.oidc.issuer",
                    OptionTypes.ISSUER,
                    "https://login.example/realms/staff",
                    "Issuer URL of the OpenID Connect provider. It must match the tokens' iss claim exactly."));
    public static final ConfigKey<String> CLIENT_ID = ConfigKey.of(
            "Client ID",
            Option.optional(
                    "sign-in.oidc.client-id",
                    OptionTypes.NAME,
                    "usher-portal",
                    "Client ID of the portal at the provider. Required if sign-in.oidc.issuer is set."));
    public static final ConfigKey<List<String>> DOMAINS = ConfigKey.of(
            "Allowed domains",
            Option.implied(
                    "sign-in.oidc.domains",
                    new ListType<>(OptionTypes.text(
                            "DOMAIN", "a domain, such as corp.example", text -> text.matches("[^\\s@\\\\]{1,253}"))),
                    List.of(),
                    "Domains allowed in user names from the provider. Other domains are refused; otherwise",
                    "a guest vera@partner.example would get the desktop and roles of the user vera."));
    public static final ConfigKey<List<String>> HOSTED_DOMAINS = ConfigKey.of(
                    "Google Workspace domains",
                    Option.implied(
                            "sign-in.oidc.hosted-domains",
                            DOMAINS.option().type(),
                            List.of(),
                            "If set, the claim hd must be one of these, which keeps out private Google accounts with",
                            "an address in your domain. Default with Google: sign-in.oidc.domains."))
            .advanced();

    public static final ConfigKey<String> CA = ConfigKey.certificates(
                    "CA certificates",
                    "sign-in.oidc.ca",
                    "CA certificates for verifying the provider (PEM). Default: the JDK's trust store.")
            .advanced();
    public static final ConfigKey<List<String>> SCOPES = ConfigKey.of(
                    "Scopes",
                    Option.implied(
                            "sign-in.oidc.scopes",
                            new ListType<>(OptionTypes.text(
                                    "SCOPE",
                                    "one scope, without spaces",
                                    text -> text.matches("[!#-\\[\\]-~]{1,200}"))),
                            List.of("profile"),
                            "Scopes to request in addition to openid, and to offline_access if the provider lists it.",
                            "Some providers also need 'groups'."))
            .advanced();
    public static final ConfigKey<String> USER_CLAIM = ConfigKey.of(
                    "User claim",
                    Option.implied(
                            "sign-in.oidc.user-claim",
                            OptionTypes.NAME,
                            "preferred_username",
                            "Claim that holds the user's account name on the hosts. Users must not be able to",
                            "change it."))
            .advanced();
    public static final ConfigKey<String> GROUPS_CLAIM = ConfigKey.of(
                    "Groups claim",
                    Option.implied(
                            "sign-in.oidc.groups-claim",
                            OptionTypes.NAME,
                            "groups",
                            "Claim that lists the user's groups, or a path to it, such as realm_access.roles."))
            .advanced();
    public static final ConfigKey<String> WINDOWS_CLAIM = ConfigKey.of(
                    "Windows account claim",
                    Option.optional(
                            "sign-in.oidc.windows-claim",
                            OptionTypes.NAME,
                            "upn",
                            "Claim that holds the user's account on Windows hosts, with or without a domain. Users",
                            "must not be able to change it. Default: the user claim."))
            .advanced();
    public static final ConfigKey<Boolean> USER_INFO = ConfigKey.of(
                    "Query UserInfo",
                    Option.implied(
                            "sign-in.oidc.userinfo",
                            OptionTypes.BOOLEAN,
                            true,
                            "Whether to query the provider's UserInfo endpoint if the ID token lacks the name or the",
                            "groups. Set it to false for AD FS."))
            .advanced();
    public static final ConfigKey<String> CLIENT_SECRET = ConfigKey.text(
                    "Client secret", "sign-in.oidc.client-secret", "Secret of the client. Omit it for a public client.")
            .secret(ISSUER, CA);

    @Override
    public String id() {
        return "sign-in.oidc";
    }

    @Override
    public String title() {
        return "Identity provider";
    }

    @Override
    public String help() {
        return "Users sign in with OpenID Connect, such as at Keycloak or Entra ID. Turns host accounts off.";
    }

    @Override
    public Set<ConfigSection.Reader> readers() {
        return Set.of(ConfigSection.Reader.PORTALS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(
                ISSUER,
                CLIENT_ID,
                CLIENT_SECRET,
                DOMAINS,
                HOSTED_DOMAINS,
                CA,
                SCOPES,
                USER_CLAIM,
                GROUPS_CLAIM,
                WINDOWS_CLAIM,
                USER_INFO);
    }

    @Override
    public void check(ConfigValues values, ConfigProblems problems) {
        keys().forEach(key -> problems.needs(key, ISSUER, CLIENT_ID));
    }
}
