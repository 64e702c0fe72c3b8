package io.usher.node.broker.config;

import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/** The options of {@code usher server} for bearer tokens, each declared once. */
final class OidcOptions {
    static final Option<URI> ISSUER = Option.optional(
            "oidc.issuer",
            OptionTypes.ISSUER,
            "https://login.example/realms/staff",
            "OpenID Connect issuer whose bearer tokens identify callers, in addition to certificates.",
            "Write the URL exactly as it appears in the tokens (https, or http on loopback). The broker",
            "fetches the issuer's keys and keeps them up to date. With an issuer, users need no client",
            "certificate.");
    static final Option<String> AUDIENCE = Option.optional(
            "oidc.audience",
            OptionTypes.NAME,
            "usher",
            "Audience that tokens must have. Required with an issuer: otherwise the broker would accept",
            "tokens that were issued for other services.");
    static final Option<Path> CA = Option.optional(
            "oidc.ca",
            OptionTypes.FILE,
            "/etc/usher/issuer-ca.crt",
            "CA certificates for verifying the issuer, PEM. By default, the CAs that the JDK trusts.");
    static final Option<String> USER_CLAIM = Option.withDefault(
            "oidc.user-claim",
            OptionTypes.NAME,
            "preferred_username",
            "The claim that names the user. Roles are granted to 'oidc:NAME', or better to",
            "'oidc-sub:ISSUER#SUBJECT': the issuer may reassign a name to another person.");
    static final Option<String> GROUPS_CLAIM = Option.withDefault(
            "oidc.groups-claim",
            OptionTypes.NAME,
            "groups",
            "The claim that lists the user's groups. Roles are granted to 'oidc-group:NAME'.");

    static final List<Option<?>> ALL = List.of(ISSUER, AUDIENCE, CA, USER_CLAIM, GROUPS_CLAIM);

    private OidcOptions() {}
}
