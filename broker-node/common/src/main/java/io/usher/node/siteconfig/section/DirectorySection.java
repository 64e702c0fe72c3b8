package io.usher.node.siteconfig.section;

import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.config.option.TypedText;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/** The directory in which portals check passwords. */
public final class DirectorySection implements ConfigSection {
    public static final ConfigKey<List<URI>> SERVERS = ConfigKey.of(
            "Servers",
            Option.optional(
                    "sign-in.directory.servers",
                    new ListType<>(OptionTypes.uri(
                            "ldaps://HOST or ldap://HOST, with or without a port", DirectorySection::isServer)),
                    "['ldaps://dc1.corp.example', 'ldaps://dc2.corp.example']",
                    "LDAP or Active Directory servers that verify passwords. If one does not respond, the",
                    "gateway tries the next. With ldap://, StartTLS is required."));
    public static final ConfigKey<String> CA = ConfigKey.certificates(
            "CA certificates",
            "sign-in.directory.ca",
            "CA certificates for verifying the servers (PEM). Default: the JDK's trust store.");
    public static final ConfigKey<String> BASE = ConfigKey.of("Base DN", base(DirectorySection::isName));
    public static final ConfigKey<String> ACCOUNT = ConfigKey.of(
            "Service account",
            Option.optional(
                    "sign-in.directory.account",
                    OptionTypes.NAME,
                    "'usher@corp.example'",
                    "Service account for user and group searches: a distinguished name or, in Active Directory,",
                    "NAME@DOMAIN. It needs only read access. Set either this or bind-as."));
    public static final ConfigKey<String> BIND_AS =
            ConfigKey.of("Bind as user", bindAs(DirectorySection::isName)).advanced();
    public static final ConfigKey<String> ATTRIBUTE = ConfigKey.of(
                    "User name attribute",
                    Option.optional(
                            "sign-in.directory.attribute",
                            OptionTypes.text(
                                    "ATTRIBUTE",
                                    "the name of an attribute, such as uid",
                                    DirectorySection::isAttribute),
                            "uid",
                            "Attribute that holds the user's account name on the hosts. Default: sAMAccountName in",
                            "Active Directory, uid elsewhere."))
            .advanced();
    public static final ConfigKey<String> PASSWORD = ConfigKey.text(
                    "Password", "sign-in.directory.password", "Password of the service account.")
            .secret(SERVERS, CA);

    /** Returns the base with a check of distinguished names. A gateway's file may have more spellings than the JDK. */
    public static Option<String> base(Predicate<String> isName) {
        return Option.optional(
                "sign-in.directory.base",
                OptionTypes.text("DN", "a distinguished name, such as dc=corp,dc=example", isName),
                "'dc=corp,dc=example'",
                "The entry below which users and their groups are searched. Required with servers.");
    }

    /** Returns the template for binding as the user, with such a check. */
    public static Option<String> bindAs(Predicate<String> isName) {
        return Option.optional(
                "sign-in.directory.bind-as",
                OptionTypes.text(
                        "TEMPLATE",
                        "{user}@DOMAIN, DOMAIN\\{user} or a distinguished name with {user}",
                        text -> isTemplate(text, isName)),
                "'{user}@corp.example'",
                "Instead of a service account, users bind under this name and read their own groups.",
                "Also as a distinguished name: 'uid={user},ou=people,dc=corp,dc=example'.");
    }

    @Override
    public String id() {
        return "sign-in.directory";
    }

    @Override
    public String title() {
        return "Directory";
    }

    @Override
    public String help() {
        return "Users sign in with their accounts in Active Directory or LDAP. Turns host accounts off.";
    }

    @Override
    public Set<ConfigSection.Reader> readers() {
        return Set.of(ConfigSection.Reader.PORTALS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(SERVERS, CA, BASE, ACCOUNT, PASSWORD, BIND_AS, ATTRIBUTE);
    }

    @Override
    public void check(ConfigValues values, ConfigProblems problems) {
        keys().forEach(key -> problems.needs(key, SERVERS, BASE));
        problems.needs(ACCOUNT, PASSWORD);
        problems.needs(PASSWORD, ACCOUNT);
        for (ConfigKey<String> key : List.of(BASE, ACCOUNT, BIND_AS)) {
            values.find(key).flatMap(DirectorySection::nameProblem).ifPresent(problem -> problems.add(key, problem));
        }
        if (values.isSet(ACCOUNT) && values.isSet(BIND_AS)) {
            problems.add(BIND_AS, "conflicts with " + ACCOUNT.name() + "; unset one of them");
        } else if (!values.isSet(ACCOUNT) && !values.isSet(BIND_AS)) {
            problems.add(ACCOUNT, "is required unless " + BIND_AS.name() + " is set");
        }
    }

    @Override
    public boolean testsUser() {
        return true;
    }

    /** Returns advice if a name has a character that copying from a web page or a document brings along. */
    public static Optional<String> nameProblem(String name) {
        return TypedText.invisibleCharacter(name)
                .map(problem -> problem + "; type the name again, or escape the character's bytes, as in \\C2\\A0");
    }

    /** Whether a text gives a name to bind with for each user. */
    private static boolean isTemplate(String text, Predicate<String> isDistinguishedName) {
        return text.matches("\\{user}@[\\w.-]+|[\\w.-]+\\\\\\{user}")
                || (text.contains("{user}") && isDistinguishedName.test(text.replace("{user}", "user")));
    }

    /** Whether it names a server and nothing else: a base or a password in it would be ignored. */
    private static boolean isServer(URI uri) {
        return uri.toString().matches("ldaps?://[^/?#@]+/?")
                && uri.getHost() != null
                && uri.getPort() != 0
                && uri.getPort() <= 65_535;
    }

    private static boolean isName(String text) {
        try {
            return !new LdapName(text).isEmpty();
        } catch (InvalidNameException | IndexOutOfBoundsException e) {
            // The JDK throws the latter for an empty value in quotes.
            return false;
        }
    }

    private static boolean isAttribute(String text) {
        return text.matches("[A-Za-z][A-Za-z0-9-]*");
    }
}
