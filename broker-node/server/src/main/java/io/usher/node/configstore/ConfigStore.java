package io.usher.node.configstore;

import io.usher.core.model.broker.ConfigEntry;
import io.usher.core.model.broker.SiteConfig;
import io.usher.core.state.BrokerView;
import io.usher.node.factor.SiteKey;
import io.usher.node.factor.SiteKeys;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads sections of the site's configuration with their secrets in clear. Thread-safe. */
public final class ConfigStore {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ReplicatedBroker broker;
    private final SiteKeys keys;

    /** Gateways read every few seconds. A site has a few keys at most, and they never change. */
    private final Map<String, SiteKey> cache = new ConcurrentHashMap<>();

    public ConfigStore(ReplicatedBroker broker, SiteKeys keys) {
        this.broker = broker;
        this.keys = keys;
    }

    /** Reads a section as far as this broker knows it; fails as {@link #open} does. */
    public CompletionStage<ConfigValues> read(ConfigSection section) {
        return read(section, Freshness.STALE);
    }

    /** Reads a section; fails as {@link #open} does. */
    public CompletionStage<ConfigValues> read(ConfigSection section, Freshness freshness) {
        return broker.read(freshness, Deadline.after(TIMEOUT), BrokerView::config)
                .thenCompose(found -> open(found.value(), section));
    }

    /** Opens a section; fails with {@link SecretUnavailableException} unless all its secrets open. */
    public CompletionStage<ConfigValues> open(SiteConfig config, ConfigSection section) {
        List<String> ids = entries(config, section)
                .filter(ConfigEntry::isSecret)
                .map(ConfigEntry::sealedWith)
                .distinct()
                .toList();
        return keyring(ids).thenApply(keyring -> {
            Map<String, List<String>> texts = new TreeMap<>();
            for (ConfigKey<?> key : section.keys()) {
                config.find(key.name()).ifPresent(entry -> texts.put(key.name(), clear(keyring, key, entry, config)));
            }
            return new ConfigValues(texts);
        });
    }

    private static List<String> clear(Keyring keyring, ConfigKey<?> key, ConfigEntry entry, SiteConfig config) {
        return keyring.open(key, entry, config::values)
                .orElseThrow(() -> new SecretUnavailableException(key.name() + " " + keyring.problem(entry)));
    }

    /** Returns a section as if its secrets were not set. */
    public static ConfigValues withoutSecrets(BrokerView view, ConfigSection section) {
        return new ConfigValues(entries(view.config(), section)
                .filter(entry -> !entry.isSecret())
                .collect(Collectors.toMap(ConfigEntry::key, ConfigEntry::values)));
    }

    private static Stream<ConfigEntry> entries(SiteConfig config, ConfigSection section) {
        return section.keys().stream().flatMap(key -> config.find(key.name()).stream());
    }

    /** Returns those of the site keys that this broker has, or can fetch from another one. */
    public CompletionStage<Keyring> keyring(List<String> ids) {
        CompletableFuture<?>[] fetches = ids.stream()
                .filter(id -> !cache.containsKey(id))
                .map(id -> keys.find(id)
                        .thenAccept(found -> found.ifPresent(key -> cache.put(id, key)))
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(fetches)
                .thenApply(done -> new Keyring(ids.stream()
                        .flatMap(id -> Optional.ofNullable(cache.get(id)).stream())
                        .toList()));
    }

    /** As {@link SiteKeys#forSealing}. */
    public CompletionStage<Optional<SiteKey>> keyForSealing() {
        return keys.forSealing();
    }
}
