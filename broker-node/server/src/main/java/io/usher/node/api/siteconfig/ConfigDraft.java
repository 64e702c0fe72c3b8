package io.usher.node.api.siteconfig;

import com.google.common.base.Utf8;
import io.usher.core.model.Identifier;
import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.broker.SiteConfig;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.config.SizeText;
import io.usher.node.configstore.Keyring;
import io.usher.node.factor.SiteKey;
import io.usher.node.siteconfig.ConfigCatalog;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.proto.v1.SiteConfigValue;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A configuration with a caller's changes. Saving and testing both go through it, so one set of rules applies. */
final class ConfigDraft {
    private final SiteConfig before;
    private final Keyring keyring;
    private final SiteKey sealingKey;
    private final Map<String, List<String>> changes = new TreeMap<>();
    private final Map<String, ConfigEntry> entries = new TreeMap<>();
    private final FieldChecks checks = new FieldChecks();

    ConfigDraft(SiteConfig before, Keyring keyring, SiteKey sealingKey, List<SiteConfigValue> changes) {
        this.before = before;
        this.keyring = keyring;
        this.sealingKey = sealingKey;
        changes.forEach(change -> this.changes.put(change.getKey(), change.getValuesList()));
        before.entries().forEach(entry -> entries.put(entry.key(), entry));
    }

    /** Checks what needs no state: that each change names another of the keys, and is within the limits. */
    static void checkShape(FieldChecks checks, List<ConfigKey<?>> keys, List<SiteConfigValue> changes) {
        List<String> names = keys.stream().map(ConfigKey::name).toList();
        Set<String> seen = new HashSet<>();
        for (SiteConfigValue change : changes) {
            String key = Identifier.sanitizeText(change.getKey(), 128);
            if (!names.contains(change.getKey())) {
                checks.violate(key, "is unknown, or of another section; see 'usher site config show --all'");
            } else if (!seen.add(key)) {
                checks.violate(key, "is given twice");
            } else if (change.getValuesCount() > ConfigEntry.MAX_ITEMS) {
                checks.violate(key, "must have at most " + ConfigEntry.MAX_ITEMS + " values");
            } else if (Utf8.encodedLength(String.join("", change.getValuesList())) > ConfigValues.MAX_BYTES) {
                checks.violate(key, "must have at most " + SizeText.format(ConfigValues.MAX_BYTES));
            }
        }
    }

    /** Returns the whole configuration after the changes, or throws with the problems of all changed sections. */
    SiteConfig toSave(ConfigCatalog catalog) {
        for (ConfigSection section : catalog.sections()) {
            if (section.keys().stream().map(ConfigKey::name).anyMatch(changes::containsKey)) {
                apply(section, new TreeMap<>());
            }
        }
        return checks.required("changes", () -> new SiteConfig(List.copyOf(entries.values()), before.changed()));
    }

    /** Returns one section after the changes, or throws with its problems. */
    ConfigValues toTest(ConfigSection section) {
        Map<String, List<String>> clear = new TreeMap<>();
        apply(section, clear);
        ConfigValues values = checks.result(() -> new ConfigValues(clear));
        if (values.isEmpty()) {
            throw InvalidFieldsException.of("section", "has no values yet; give some to test");
        }
        return values;
    }

    private void apply(ConfigSection section, Map<String, List<String>> clear) {
        section.keys().forEach(key -> apply(section, key, clear));
        // A secret that does not open would also be reported as missing.
        if (section.keys().stream().allMatch(key -> isResolved(key, clear))) {
            ConfigProblems.of(section, new ConfigValues(clear)).forEach(checks::violate);
        }
    }

    private void apply(ConfigSection section, ConfigKey<?> key, Map<String, List<String>> clear) {
        if (clear.containsKey(key.name())) {
            return;
        }
        // The seal covers the new values of these keys.
        section.keys().stream()
                .filter(other -> key.boundKeys().contains(other.name()))
                .forEach(other -> apply(section, other, clear));
        Optional<ConfigEntry> old = before.find(key.name());
        Optional<List<String>> kept = old.flatMap(entry -> keyring.open(key, entry, this::stored));
        List<String> typed = changes.get(key.name());
        List<String> given =
                typed == null ? null : typed.stream().map(key.normalizer()).toList();
        clear.put(key.name(), given == null ? kept.orElse(List.of()) : given);
        if (given == null) {
            old.filter(entry -> kept.isEmpty()).ifPresent(entry -> checks.violate(key.name(), problem(key, entry)));
        } else if (given.isEmpty()) {
            entries.remove(key.name());
        } else if (!key.isSecret()) {
            entries.put(key.name(), new ConfigEntry(key.name(), given, ""));
        } else if (!kept.equals(Optional.of(given))) {
            entries.put(key.name(), Keyring.seal(sealingKey, key, given, this::stored));
        }
    }

    private boolean isResolved(ConfigKey<?> key, Map<String, List<String>> clear) {
        return !entries.containsKey(key.name())
                || !clear.getOrDefault(key.name(), List.of()).isEmpty();
    }

    private List<String> stored(String key) {
        ConfigEntry entry = entries.get(key);
        return entry == null ? List.of() : entry.values();
    }

    private String problem(ConfigKey<?> key, ConfigEntry entry) {
        return key.boundKeys().stream()
                .filter(bound -> !stored(bound).equals(before.values(bound)))
                .findFirst()
                .map(bound -> "must be given again, or unset, when " + bound + " changes")
                .orElseGet(() -> keyring.problem(entry));
    }
}
