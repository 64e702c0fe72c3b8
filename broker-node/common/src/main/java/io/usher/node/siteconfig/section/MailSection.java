package io.usher.node.siteconfig.section;

import io.usher.node.config.Address;
import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionType;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The SMTP server and the recipients of notifications. */
public final class MailSection implements ConfigSection {

    /** How the connection to the server is encrypted. */
    public enum Encryption {
        STARTTLS,
        TLS,
        NONE
    }

    private static final int MAX_RECIPIENTS = 20;

    private static final OptionType<String> MAILBOX = OptionTypes.text(
            "ADDRESS",
            "an email address without a display name, such as admins@example.org",
            Pattern.compile("[\\w%+'&=-]+(\\.[\\w%+'&=-]+)*@[\\p{Alnum}-]+(\\.[\\p{Alnum}-]+)*")
                    .asMatchPredicate());

    public static final ConfigKey<Address> SERVER = ConfigKey.of(
            "SMTP server",
            Option.optional(
                    "mail.server",
                    OptionTypes.parsed("HOST:PORT", "host:port, such as smtp.example.org:587", OptionTypes::address),
                    "smtp.example.org:587",
                    "Host and port of the SMTP server."));

    public static final ConfigKey<Encryption> ENCRYPTION = ConfigKey.of(
                    "Encryption",
                    Option.withDefault(
                            "mail.encryption",
                            OptionTypes.choice("MODE", Encryption.class),
                            Encryption.STARTTLS,
                            "Usually starttls on ports 587 and 25, and tls on port 465. Use none only for a relay",
                            "that needs no password."))
            .choices("starttls", "tls", "none");

    public static final ConfigKey<String> FROM =
            ConfigKey.of("Sender", Option.optional("mail.from", MAILBOX, "usher@example.org", "The sender's address."));

    public static final ConfigKey<List<String>> TO = ConfigKey.of(
            "Recipients",
            Option.optional("mail.to", new ListType<>(MAILBOX), "[admins@example.org]", "Up to 20 email addresses."));

    public static final ConfigKey<String> USER =
            ConfigKey.text("User name", "mail.user", "The account at the server, if it requires authentication.");

    public static final ConfigKey<String> CA = ConfigKey.certificates(
                    "CA certificates", "mail.ca", "The CAs of the server's certificate. Default: those of the system.")
            .advanced();

    public static final ConfigKey<String> PASSWORD = ConfigKey.text(
                    "Password", "mail.password", "The password of that account.")
            .secret(SERVER, ENCRYPTION, CA);

    @Override
    public String id() {
        return "mail";
    }

    @Override
    public String title() {
        return "Email notifications";
    }

    @Override
    public String help() {
        return "Sends notifications by email. The test sends a message to the recipients.";
    }

    @Override
    public Set<ConfigSection.Reader> readers() {
        return Set.of(ConfigSection.Reader.BROKERS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(SERVER, ENCRYPTION, FROM, TO, USER, PASSWORD, CA);
    }

    @Override
    public void check(ConfigValues values, ConfigProblems problems) {
        keys().forEach(key -> problems.needs(key, SERVER, FROM, TO));
        problems.needs(USER, PASSWORD);
        problems.needs(PASSWORD, USER);
        if (values.isSet(PASSWORD) && values.get(ENCRYPTION) == Encryption.NONE) {
            problems.add(ENCRYPTION, "must be starttls or tls, so that the password is not sent in clear");
        }
        if (values.find(TO).orElse(List.of()).size() > MAX_RECIPIENTS) {
            problems.add(TO, "must have at most " + MAX_RECIPIENTS + " addresses; use a mailing list");
        }
    }
}
