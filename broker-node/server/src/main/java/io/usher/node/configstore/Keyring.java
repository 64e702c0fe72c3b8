package io.usher.node.configstore;

import com.google.common.base.Splitter;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.node.factor.SiteKey;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.node.siteconfig.ConfigKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Seals and opens the secrets of a configuration. A secret opens only under its own key, and with the values that its
 * bound keys had when it was sealed.
 *
 * @param keys the site keys that are available, in order of id
 */
public record Keyring(List<SiteKey> keys) {
    /** No valid value contains it. */
    private static final String SEPARATOR = "\0";

    public Keyring {
        keys = List.copyOf(keys);
    }

    /**
     * Seals a value.
     *
     * @param stored returns the stored values of another key
     */
    public static ConfigEntry seal(
            SiteKey siteKey, ConfigKey<?> key, List<String> values, Function<String, List<String>> stored) {
        byte[] secret = String.join(SEPARATOR, values).getBytes(StandardCharsets.UTF_8);
        return new ConfigEntry(key.name(), List.of(siteKey.seal(secret, associated(key, stored))), siteKey.id());
    }

    /** Returns the values of an entry in clear; empty for a secret that does not open. */
    public Optional<List<String>> open(ConfigKey<?> key, ConfigEntry entry, Function<String, List<String>> stored) {
        if (!entry.isSecret()) {
            return Optional.of(entry.values());
        }
        return keyOf(entry)
                .flatMap(siteKey -> siteKey.open(entry.values().get(0), associated(key, stored)))
                .map(secret -> Splitter.on(SEPARATOR).splitToList(new String(secret, StandardCharsets.UTF_8)));
    }

    /** Says why a secret does not open, to be shown after its key. */
    public String problem(ConfigEntry entry) {
        return keyOf(entry).isPresent()
                ? "was saved for another server; set it again"
                : "cannot be decrypted, since no broker that answers has " + SiteKeyFiles.DIRECTORY + "/"
                        + entry.sealedWith() + ".key; set it again, or copy that file from the old site into a"
                        + " broker's storage directory";
    }

    private Optional<SiteKey> keyOf(ConfigEntry entry) {
        return keys.stream().filter(key -> key.id().equals(entry.sealedWith())).findFirst();
    }

    /** Keys that are not set leave no trace, so that a later version can bind a secret to a new key. */
    private static byte[] associated(ConfigKey<?> key, Function<String, List<String>> stored) {
        Stream<String> bound = key.boundKeys().stream()
                .sorted()
                .flatMap(name -> stored.apply(name).stream().map(value -> name + "=" + value));
        return Stream.concat(Stream.of(key.name()), bound)
                .collect(Collectors.joining(SEPARATOR))
                .getBytes(StandardCharsets.UTF_8);
    }
}
