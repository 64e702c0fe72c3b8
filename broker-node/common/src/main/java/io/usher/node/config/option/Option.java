package io.usher.node.config.option;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The single declaration of an option, from which its parser, flag, environment variable, sample and printout are
 * derived.
 *
 * @param key its place in the file, with dots
 * @param type what it takes
 * @param defaultValue its default value; empty for none
 * @param need whether it is required
 * @param example what the sample shows where there is no default value
 * @param purpose what it does and the reason for its default value, for people
 */
public record Option<T>(
        String key, OptionType<T> type, Optional<T> defaultValue, Need need, String example, List<String> purpose) {

    /** Whether an option is required. */
    public enum Need {
        /** The configuration is refused without it. */
        REQUIRED,
        /** Another option can take its place. A sample sets it. */
        SUGGESTED,
        /** It may be left out. */
        OPTIONAL,
        /** It may be left out, and then follows from other options. So a sample leaves it out, too. */
        IMPLIED
    }

    public Option {
        purpose = List.copyOf(purpose);
    }

    /** An option with a default value. */
    public static <T> Option<T> withDefault(String key, OptionType<T> type, T defaultValue, String... purpose) {
        return new Option<>(
                key, type, Optional.of(defaultValue), Need.OPTIONAL, type.write(defaultValue), List.of(purpose));
    }

    /** An option whose default value counts only where no other option implies one. */
    public static <T> Option<T> implied(String key, OptionType<T> type, T defaultValue, String... purpose) {
        return new Option<>(
                key, type, Optional.of(defaultValue), Need.IMPLIED, type.write(defaultValue), List.of(purpose));
    }

    /** A required option. */
    public static <T> Option<T> required(String key, OptionType<T> type, String example, String... purpose) {
        return new Option<>(key, type, Optional.empty(), Need.REQUIRED, example, List.of(purpose));
    }

    /** An option that is required unless another one takes its place; its configuration checks that. */
    public static <T> Option<T> suggested(String key, OptionType<T> type, String example, String... purpose) {
        return new Option<>(key, type, Optional.empty(), Need.SUGGESTED, example, List.of(purpose));
    }

    /** An option that may be left out and then has no value. */
    public static <T> Option<T> optional(String key, OptionType<T> type, String example, String... purpose) {
        return new Option<>(key, type, Optional.empty(), Need.OPTIONAL, example, List.of(purpose));
    }

    /** Its environment variable. */
    public String variable() {
        return "USHER_" + key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    /** Its flag on the command line. */
    public String flag() {
        return "--" + key.replace('.', '-');
    }

    /** What to do when it is missing. */
    public String howToSet() {
        return "set it in the file, as " + flag() + " or as " + variable() + ", for example to " + example;
    }

    /** A short word for what it takes, upper case. */
    public String label() {
        return type.label();
    }

    /** Its default value as text; empty for none. */
    public Optional<String> defaultText() {
        return defaultValue.map(type::write);
    }
}
