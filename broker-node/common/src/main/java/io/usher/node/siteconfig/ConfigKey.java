package io.usher.node.siteconfig;

import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionType;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.config.option.RawValue;
import io.usher.node.config.option.TypedText;
import io.usher.node.config.option.ValueOrigin;
import io.usher.node.config.option.YamlText;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The single declaration of a key of the site's configuration. Validation, commands, forms and the reference follow
 * from it.
 *
 * @param option its key, type, default and help
 * @param boundKeys for a secret, the keys that cannot change unless it is given again
 * @param normalizer turns a typed value into the one that is stored
 */
public record ConfigKey<T>(
        Option<T> option, Field field, boolean isSecret, List<String> boundKeys, UnaryOperator<String> normalizer) {
    private static final ValueOrigin SITE = new ValueOrigin(ValueOrigin.Source.FILE, "site");

    /** How a value is entered. */
    public enum Input {
        TEXT,
        LIST,
        BOOLEAN,
        CHOICE,
        MULTILINE
    }

    /** How a form shows a key. */
    public record Field(String label, Input input, List<String> choices, boolean isAdvanced) {}

    /** A key with the name, type, default and help of an option. */
    public static <T> ConfigKey<T> of(String label, Option<T> option) {
        Input scalar = option.type().equals(OptionTypes.BOOLEAN) ? Input.BOOLEAN : Input.TEXT;
        Input input = option.type() instanceof ListType<?> ? Input.LIST : scalar;
        return new ConfigKey<>(
                option, new Field(label, input, List.of(), false), false, List.of(), TypedText::normalize);
    }

    /** A key that takes any text as it is, since a password may end with a space. */
    public static ConfigKey<String> text(String label, String key, String... help) {
        return of(label, Option.optional(key, OptionTypes.parsed("TEXT", "a text", text -> text), "", help))
                .normalizedBy(UnaryOperator.identity());
    }

    /** A key that takes certificates as PEM. */
    public static ConfigKey<String> certificates(String label, String key, String... help) {
        OptionType<String> type =
                OptionTypes.parsed("PEM", "certificates in PEM format, without a private key", ConfigKey::pem);
        return of(label, Option.optional(key, type, "", help)).multiline();
    }

    /**
     * The same key as a secret.
     *
     * @param boundTo the keys of its section that decide who receives the secret, such as addresses, CAs and TLS modes.
     *     They are part of the seal, so the list cannot change after a release, except by new keys.
     */
    public ConfigKey<T> secret(ConfigKey<?>... boundTo) {
        return new ConfigKey<>(
                option, field, true, Stream.of(boundTo).map(ConfigKey::name).toList(), normalizer);
    }

    /** The same key for the content of a text file. */
    public ConfigKey<T> multiline() {
        return with(new Field(field.label(), Input.MULTILINE, List.of(), field.isAdvanced()))
                .normalizedBy(UnaryOperator.identity());
    }

    /** The same key with the words that its type accepts, for forms. */
    public ConfigKey<T> choices(String... words) {
        return with(new Field(field.label(), Input.CHOICE, List.of(words), field.isAdvanced()));
    }

    /** The same key as one that few sites need. */
    public ConfigKey<T> advanced() {
        return with(new Field(field.label(), field.input(), field.choices(), true));
    }

    private ConfigKey<T> with(Field changed) {
        return new ConfigKey<>(option, changed, isSecret, boundKeys, normalizer);
    }

    /** The same key with another way to turn a typed value into the stored one. */
    public ConfigKey<T> normalizedBy(UnaryOperator<String> other) {
        return new ConfigKey<>(option, field, isSecret, boundKeys, other);
    }

    /** The option with which a machine's own configuration names a file with this value. */
    public Option<Path> asFile(String example) {
        return Option.optional(
                name(), OptionTypes.FILE, example, option.purpose().toArray(String[]::new));
    }

    public String name() {
        return option.key();
    }

    public String help() {
        return String.join(" ", option.purpose());
    }

    /** The default, or its items; empty if there is none. */
    public List<String> defaultTexts() {
        return items(option.defaultText().orElse(""));
    }

    /** The example, or its items; empty if there is none. */
    public List<String> exampleTexts() {
        return items(option.example());
    }

    /**
     * Parses a value, or the items of a list.
     *
     * @throws IllegalArgumentException with a message that contains no secret
     */
    public T parse(List<String> texts) {
        boolean isList = field.input() == Input.LIST;
        boolean isMultiline = field.input() == Input.MULTILINE;
        if (!isList && texts.size() != 1) {
            throw new IllegalArgumentException("takes one value, found " + texts.size());
        }
        if (texts.stream()
                .flatMapToInt(String::chars)
                .anyMatch(c -> Character.isISOControl(c) && !(isMultiline && "\r\n\t".indexOf(c) >= 0))) {
            throw new IllegalArgumentException(
                    "must be " + (isMultiline ? "text" : "one line") + " without control characters");
        }
        List<RawValue> items = texts.stream()
                .<RawValue>map(text -> new RawValue.Scalar(SITE, text))
                .toList();
        ConfigErrors errors = new ConfigErrors();
        Optional<T> value = option.type().read(name(), isList ? new RawValue.Items(SITE, items) : items.get(0), errors);
        return value.orElseThrow(() -> {
            String error = errors.texts().get(0).replaceFirst("^site: \\S+: ", "");
            return new IllegalArgumentException(
                    isSecret() || isMultiline ? error.replaceFirst("(?s), found .*", "") : error);
        });
    }

    private static List<String> items(String yaml) {
        if (yaml.isEmpty()) {
            return List.of();
        }
        RawValue value = YamlText.value(SITE, yaml).orElse(new RawValue.Scalar(SITE, yaml));
        return (value instanceof RawValue.Items list ? list.items() : List.of(value))
                .stream()
                        .map(item -> item instanceof RawValue.Scalar scalar ? scalar.text() : yaml)
                        .toList();
    }

    /** Readers of the configuration see this value, so a bundle with its private key is refused. */
    private static String pem(String text) {
        try {
            if (text.contains("PRIVATE KEY")
                    || CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
                            .isEmpty()) {
                throw new IllegalArgumentException("not only certificates");
            }
            return text;
        } catch (CertificateException e) {
            throw new IllegalArgumentException("no certificates", e);
        }
    }
}
