package io.usher.node.cli.settings;

import io.usher.client.CallFailedException;
import io.usher.node.cli.client.BrokerClient;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.ChangeSettingsRequest.Change;
import io.usher.proto.v1.Consequence;
import io.usher.proto.v1.SettingsChange;
import io.usher.proto.v1.SettingsServiceGrpc;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Takes out of a copy each security setting and key of the configuration that is stricter at this site. */
final class KeptProtections {

    private KeptProtections() {}

    /** Returns the step without what it would weaken, and a row for each setting that is left out. */
    static Stream<PlannedChange> of(PlannedChange step, BrokerClient trial) {
        Optional<Change> request =
                step.request().filter(one -> one.hasUpdateSecuritySettings() || one.hasUpdateSiteConfig());
        Map<String, String> weakened = request.map(one -> weakened(one, trial)).orElse(Map.of());
        if (weakened.isEmpty()) {
            return Stream.of(step);
        }
        String object = step.change().getObject();
        List<String> fields = step.change().getFieldsList().stream()
                .filter(field -> !weakened.containsKey(field))
                .toList();
        SettingsChange shown = step.change().toBuilder()
                .clearFields()
                .addAllFields(fields)
                .clearSettings()
                .addAllSettings(step.change().getSettingsList().stream()
                        .filter(one -> fields.contains(one.getKey()))
                        .toList())
                .build();
        PlannedChange rest = fields.isEmpty()
                ? SettingsPlan.nothing(object, SettingsChange.Change.CHANGE_KEPT, "")
                : new PlannedChange(shown, request.map(one -> without(one, weakened.keySet())));
        return Stream.concat(
                Stream.of(rest),
                weakened.entrySet().stream()
                        .map(left -> SettingsPlan.nothing(
                                object + "/" + left.getKey(),
                                SettingsChange.Change.CHANGE_LEFT_OUT,
                                "it " + left.getValue())));
    }

    /**
     * Returns the effect of each weaker setting; none if the site refuses the step, which the real change then reports.
     */
    private static Map<String, String> weakened(Change change, BrokerClient trial) {
        // The user's request id belongs to the real change.
        ChangeSettingsRequest alone = ChangeSettingsRequest.newBuilder()
                .addChanges(change)
                .setAllowLockout(true)
                .setRequestId(UUID.randomUUID().toString())
                .build();
        Map<String, String> effects = new TreeMap<>();
        try {
            trial.call(SettingsServiceGrpc.getChangeSettingsMethod(), alone).getHeader().getConsequencesList().stream()
                    .filter(Consequence::getNeedsConfirmation)
                    .forEach(consequence -> effects.put(consequence.getSubjects(0), consequence.getDescription()));
        } catch (CallFailedException e) {
            if (!e.details().decisive().metadata().containsKey("change")) {
                throw e;
            }
        }
        return effects;
    }

    private static Change without(Change change, Set<String> settings) {
        Change.Builder rest = change.toBuilder();
        if (change.hasUpdateSiteConfig()) {
            rest.getUpdateSiteConfigBuilder()
                    .clearChanges()
                    .addAllChanges(change.getUpdateSiteConfig().getChangesList().stream()
                            .filter(value -> !settings.contains(value.getKey()))
                            .toList());
        } else {
            rest.getUpdateSecuritySettingsBuilder()
                    .getUpdateMaskBuilder()
                    .clearPaths()
                    .addAllPaths(change.getUpdateSecuritySettings().getUpdateMask().getPathsList().stream()
                            .filter(path -> !settings.contains(path))
                            .toList());
        }
        return rest.build();
    }
}
