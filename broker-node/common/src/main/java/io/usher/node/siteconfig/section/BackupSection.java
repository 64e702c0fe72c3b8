package io.usher.node.siteconfig.section;

import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionType;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.config.option.TypedText;
import io.usher.node.pki.Passphrase;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The schedule of backups. They are on unless they were turned off, so no site has to set anything. */
public final class BackupSection implements ConfigSection {
    public static final BackupSection SECTION = new BackupSection();

    /** A stolen backup can be attacked offline. */
    public static final int SHORTEST_PASSPHRASE = 16;

    public static final ConfigKey<String> PASSPHRASE = ConfigKey.text(
                    "Passphrase",
                    "backups.passphrase",
                    "At least 16 characters. Without one, backups lack the site's keys. Keep a copy outside the site:",
                    "a restore needs it, and it is never shown again.")
            .secret();
    public static final ConfigKey<LocalTime> TIME = ConfigKey.of(
                    "Time",
                    Option.withDefault(
                            "backups.time",
                            temporal("HH:MM", "a time of day, such as 02:30", LocalTime::parse),
                            LocalTime.of(2, 30),
                            "When the daily backup is taken."))
            .normalizedBy(text -> TypedText.normalize(text).replaceFirst("^(?=\\d:)", "0"));
    public static final ConfigKey<ZoneId> TIME_ZONE = ConfigKey.of(
            "Time zone",
            Option.withDefault(
                    "backups.time-zone",
                    temporal("ZONE", "a time zone, such as Europe/Berlin", ZoneId::of),
                    ZoneId.of("UTC"),
                    "The time zone of that time, such as Europe/Berlin."));
    public static final ConfigKey<Long> KEEP = ConfigKey.of(
            "Backups to keep",
            Option.withDefault(
                    "backups.keep",
                    OptionTypes.number(1, 366),
                    7L,
                    "How many daily backups each broker keeps. It keeps as many extra ones."));

    public static final ConfigKey<Boolean> ENABLED = ConfigKey.of(
            "Take backups",
            Option.withDefault("backups.enabled", OptionTypes.BOOLEAN, true, "Whether the brokers take backups."));

    private BackupSection() {}

    private static <T> OptionType<T> temporal(String label, String form, Function<String, T> parser) {
        return OptionTypes.parsed(label, form, text -> {
            try {
                return parser.apply(text);
            } catch (DateTimeException e) {
                throw new IllegalArgumentException("not " + form, e);
            }
        });
    }

    @Override
    public String id() {
        return "backups";
    }

    @Override
    public String title() {
        return "Backups";
    }

    @Override
    public String help() {
        return "Every broker saves a backup to its own disk, at once and then daily. The site's keys in it are"
                + " encrypted with the passphrase.";
    }

    @Override
    public Set<Reader> readers() {
        return Set.of(Reader.BROKERS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(PASSPHRASE, TIME, TIME_ZONE, KEEP, ENABLED);
    }

    @Override
    public void check(ConfigValues values, ConfigProblems problems) {
        if (values.isSet(PASSPHRASE) && new Passphrase(values.get(PASSPHRASE)).length() < SHORTEST_PASSPHRASE) {
            problems.add(PASSPHRASE, "needs at least " + SHORTEST_PASSPHRASE + " characters");
        }
    }
}
