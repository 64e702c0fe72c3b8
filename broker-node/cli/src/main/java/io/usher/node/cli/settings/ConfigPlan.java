package io.usher.node.cli.settings;

import io.usher.client.CallFailedException;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.siteconfig.ServedConfig;
import io.usher.node.cli.siteconfig.ValueText;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.SettingsChange;
import io.usher.proto.v1.SettingsChange.Change;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteConfigSetting;
import io.usher.proto.v1.SiteConfigValue;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Plans the change of the site's configuration, which is one object in a batch of settings. */
final class ConfigPlan {
    /** The portal's name and certificate tell one site from the other. */
    private static final String NOT_COPIED = "portal";

    private ConfigPlan() {}

    /** @param prune whether the keys that the files do not name are unset */
    static PlannedChange toApply(ConfigFile file, BrokerClient trial, boolean prune) {
        ServedConfig site = ServedConfig.read(trial);
        Map<String, List<String>> wanted = file.values(site);
        if (prune) {
            site.settings().stream()
                    .filter(setting -> !file.lines().containsKey(setting.getKey()))
                    .forEach(setting -> wanted.put(setting.getKey(), List.of()));
        }
        List<SiteConfigValue> changes = changes(site, wanted);
        return step(site, changes, changedKeys(changes, trial), file.lines());
    }

    /** The keys that a step unsets because the files do not name them. */
    static Stream<String> pruned(PlannedChange step) {
        return step.request().stream()
                .flatMap(request -> request.getUpdateSiteConfig().getChangesList().stream())
                .map(SiteConfigValue::getKey)
                .filter(key -> !step.lines().containsKey(key));
    }

    /** The keys that are set, for another site. */
    static List<SiteConfigValue> portable(ServedConfig site) {
        return site.settings().stream()
                .filter(setting ->
                        setting.getIsSet() && !topic(setting.getKey()).equals(NOT_COPIED))
                .map(setting -> ServedConfig.change(setting, setting.getValuesList()))
                .toList();
    }

    /** Replaces each topic of the other site as a whole, or leaves it out as a whole. */
    static List<PlannedChange> toCopy(List<SiteConfigValue> from, ServedConfig site) {
        Map<String, Map<String, List<String>>> topics = new LinkedHashMap<>();
        from.forEach(value -> topics.computeIfAbsent(topic(value.getKey()), topic -> new LinkedHashMap<>())
                .put(value.getKey(), value.getValuesList()));
        List<PlannedChange> plan = new ArrayList<>();
        Map<String, List<String>> wanted = new LinkedHashMap<>();
        topics.forEach((topic, values) -> {
            Optional<String> obstacle = values.keySet().stream()
                    .flatMap(key -> obstacle(site, key, values).stream())
                    .findFirst();
            if (obstacle.isPresent()) {
                plan.add(SettingsPlan.nothing("config/" + topic, Change.CHANGE_LEFT_OUT, obstacle.get()));
                return;
            }
            site.settings().stream()
                    .filter(setting -> topic(setting.getKey()).equals(topic))
                    .filter(setting -> !isKept(site, setting, values))
                    .forEach(setting -> wanted.put(setting.getKey(), values.getOrDefault(setting.getKey(), List.of())));
        });
        List<SiteConfigValue> changes = changes(site, wanted);
        plan.add(0, step(site, changes, keys(changes), Map.of()));
        return plan;
    }

    /** A secret that both sites have stays, and so does one that is bound to it, such as a webhook's headers. */
    private static boolean isKept(ServedConfig site, SiteConfigSetting setting, Map<String, List<String>> values) {
        return Stream.concat(Stream.of(setting.getKey()), setting.getBoundKeysList().stream())
                .filter(values::containsKey)
                .flatMap(key -> site.find(key).stream())
                .anyMatch(SiteConfigSetting::getSecret);
    }

    /** The sections of sign-in are one topic: host accounts must not be turned off without the directory. */
    private static String topic(String key) {
        return key.replaceFirst("\\..*", "");
    }

    private static Optional<String> obstacle(ServedConfig site, String key, Map<String, List<String>> values) {
        Optional<SiteConfigSetting> setting = site.find(key);
        if (setting.isEmpty()) {
            return Optional.of("this site has no key " + key);
        }
        boolean isSameServer = setting.get().getBoundKeysList().stream()
                .flatMap(bound -> site.find(bound).stream())
                .allMatch(bound -> ValueText.isCurrent(bound, values.getOrDefault(bound.getKey(), List.of())));
        return setting.filter(one -> one.getSecret() && !(one.getIsSet() && isSameServer))
                .map(one -> "it needs the secret " + key + "; use 'usher export config' and 'usher apply'");
    }

    /** The values that differ, and all secrets, which only the site can compare. */
    private static List<SiteConfigValue> changes(ServedConfig site, Map<String, List<String>> wanted) {
        List<SiteConfigValue> changes = new ArrayList<>();
        for (SiteConfigSetting setting : site.settings()) {
            List<String> values = wanted.get(setting.getKey());
            if (values != null && (values.isEmpty() ? setting.getIsSet() : !ValueText.isCurrent(setting, values))) {
                changes.add(ServedConfig.change(setting, values));
            }
        }
        return changes;
    }

    /** All keys if the dry run fails, which the real change then reports. */
    private static List<String> changedKeys(List<SiteConfigValue> changes, BrokerClient trial) {
        if (changes.isEmpty()) {
            return List.of();
        }
        // The user's request id belongs to the batch.
        UpdateSiteConfigRequest request = UpdateSiteConfigRequest.newBuilder()
                .addAllChanges(changes)
                .setAllowLockout(true)
                .setRequestId(UUID.randomUUID().toString())
                .build();
        try {
            return trial.call(SiteConfigServiceGrpc.getUpdateSiteConfigMethod(), request)
                    .getChangedKeysList();
        } catch (CallFailedException e) {
            return keys(changes);
        }
    }

    private static List<String> keys(List<SiteConfigValue> changes) {
        return changes.stream().map(SiteConfigValue::getKey).toList();
    }

    private static PlannedChange step(
            ServedConfig site, List<SiteConfigValue> changes, List<String> changed, Map<String, String> lines) {
        if (changed.isEmpty()) {
            return SettingsPlan.nothing(ConfigFile.SECTION, Change.CHANGE_UNCHANGED, "");
        }
        SettingsChange.Builder shown =
                SettingsChange.newBuilder().setObject(ConfigFile.SECTION).setChange(Change.CHANGE_UPDATE);
        ChangeSettingsRequest.Change.Builder request = ChangeSettingsRequest.Change.newBuilder();
        for (SiteConfigValue change : changes) {
            if (changed.contains(change.getKey())) {
                SiteConfigSetting setting = site.find(change.getKey()).orElseThrow();
                request.getUpdateSiteConfigBuilder().addChanges(change);
                shown.addFields(change.getKey())
                        .addSettingsBuilder()
                        .setKey(change.getKey())
                        .setBefore(ServedConfig.shown(setting))
                        .setAfter(ServedConfig.shown(setting, change.getValuesList()));
            }
        }
        return new PlannedChange(shown.build(), Optional.of(request.build()), Optional.empty(), "", lines);
    }
}
