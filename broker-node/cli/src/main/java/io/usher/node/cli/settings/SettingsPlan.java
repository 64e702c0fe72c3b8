package io.usher.node.cli.settings;

import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.schema.Changes;
import io.usher.node.cli.siteconfig.ServedConfig;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.SettingsChange;
import io.usher.proto.v1.SettingsChange.Change;
import io.usher.proto.v1.SettingsExport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans the changes that give a site the desired settings, in an order in which they can be made. {@link FileDiff} and
 * {@link ExportDiff} say how each object differs; this class decides what happens to it.
 */
public final class SettingsPlan {

    /** Nothing depends on these, and removing them first makes room for others. */
    private static final Set<SettingsKind> REMOVED_FIRST =
            Set.of(SettingsKind.RESOURCES, SettingsKind.SCHEDULES, SettingsKind.NOTIFICATIONS);

    private enum Mode {
        /** Objects that the files do not name stay, and are not shown. */
        APPLY,
        /** Objects that the files do not name are deleted. */
        PRUNE,
        /** Objects are replaced as a whole; those that the other site lacks are shown as kept. */
        COPY
    }

    private final Mode mode;
    private final Instant now;
    private final BrokerClient broker;
    private final List<PlannedChange> first = new ArrayList<>();
    private final List<PlannedChange> steps = new ArrayList<>();
    private final List<PlannedChange> last = new ArrayList<>();

    private SettingsPlan(Mode mode, Instant now, BrokerClient broker) {
        this.broker = broker;
        this.mode = mode;
        this.now = now;
    }

    /**
     * Compares settings files with a site. What the files do not mention stays.
     *
     * @param prune whether objects are deleted that the files do not name, of the kinds that they have sections for
     */
    static List<PlannedChange> toApply(SettingsFile files, BrokerClient broker, boolean prune, Instant now) {
        SettingsPlan plan = new SettingsPlan(prune ? Mode.PRUNE : Mode.APPLY, now, broker);
        try (BrokerClient trial = broker.asDryRun()) {
            if (files.config().isPresent()) {
                plan.first.add(ConfigPlan.toApply(files.config(), trial, prune));
            }
            return plan.of(files.kinds(), new FileDiff(files, trial, now));
        }
    }

    /** Compares the settings of another site with those of a site. Nothing is deleted. */
    public static List<PlannedChange> toCopy(SettingsExport from, BrokerClient broker, Instant now) {
        ExportDiff export = new ExportDiff(from);
        SettingsPlan plan = new SettingsPlan(Mode.COPY, now, broker);
        if (from.getConfigCount() > 0) {
            plan.first.addAll(ConfigPlan.toCopy(from.getConfigList(), ServedConfig.read(broker)));
        }
        try (BrokerClient trial = broker.asDryRun()) {
            return plan.of(export.kinds(), export).stream()
                    .flatMap(step -> KeptProtections.of(step, trial))
                    .toList();
        }
    }

    private List<PlannedChange> of(Set<SettingsKind> kinds, DesiredSettings desired) {
        Map<SettingsKind, Map<String, Message>> site = new EnumMap<>(SettingsKind.class);
        kinds.forEach(kind -> site.put(kind, CurrentObjects.of(kind, broker)));
        site.forEach((kind, present) -> add(kind, desired.compare(kind, present), present));
        return LateIcons.whereNeeded(
                Stream.of(first, steps, last).flatMap(List::stream).toList());
    }

    private void add(SettingsKind kind, List<ObjectDiff> diffs, Map<String, Message> present) {
        Set<String> named = new HashSet<>();
        for (ObjectDiff diff : diffs) {
            steps.add(
                    named.add(diff.name())
                            ? step(diff, present.containsKey(diff.name()))
                            : nothing(diff.name(), Change.CHANGE_CONFLICT, "it is given twice"));
        }
        Collection<? extends Message> all =
                kind == SettingsKind.FOLDERS ? SettingsSource.outermostFirst(present.values()) : present.values();
        List<Message> others = new ArrayList<>(all);
        others.removeIf(object -> named.contains(Changes.nameOf(object)));
        if (mode == Mode.COPY) {
            others.forEach(object -> steps.add(nothing(Changes.nameOf(object), Change.CHANGE_KEPT, "")));
        } else if (mode == Mode.PRUNE && kind.canBeDeleted()) {
            List<PlannedChange> removals = REMOVED_FIRST.contains(kind) ? first : last;
            Collections.reverse(others);
            others.forEach(object -> removals.add(removal(object)));
        }
    }

    private PlannedChange step(ObjectDiff diff, boolean exists) {
        if (exists && diff.fields().isEmpty()) {
            return nothing(diff.name(), Change.CHANGE_UNCHANGED, "");
        }
        // Agents create hosts, so the site refuses the update of one that is missing.
        boolean isNew = !exists && Changes.canCreate(diff.object());
        if ((isNew || mode == Mode.COPY) && startsInThePast(diff.object())) {
            return nothing(diff.name(), Change.CHANGE_LEFT_OUT, "it starts in the past");
        }
        if (mode == Mode.COPY
                && diff.object() instanceof Resource
                && diff.fields().contains("kind")) {
            return nothing(
                    diff.name(), Change.CHANGE_CONFLICT, "a desktop cannot become an application, or the reverse");
        }
        SettingsChange change = change(diff.name(), isNew ? Change.CHANGE_CREATE : Change.CHANGE_UPDATE)
                .addAllFields(diff.fields())
                .addAllSettings(diff.settings())
                .build();
        if (isNew && diff.object() instanceof Host host) {
            var added = new PlannedChange.FollowUp(Changes.add(host));
            return new PlannedChange(change, Optional.empty(), Optional.of(added), diff.place(), diff.lines());
        }
        var request = isNew ? Changes.create(diff.object()) : Changes.update(diff.object(), diff.mask());
        return new PlannedChange(
                change,
                Optional.of(mode == Mode.COPY ? asItIs(request) : request),
                Optional.empty(),
                diff.place(),
                diff.lines());
    }

    private boolean startsInThePast(Message object) {
        return object instanceof Schedule schedule
                && schedule.hasStartTime()
                && Timestamps.toMillis(schedule.getStartTime()) <= now.toEpochMilli();
    }

    /** A schedule of the other site is copied even if it cannot work here at present. */
    private static ChangeSettingsRequest.Change asItIs(ChangeSettingsRequest.Change change) {
        ChangeSettingsRequest.Change.Builder accepted = change.toBuilder();
        if (change.hasCreateSchedule()) {
            accepted.getCreateScheduleBuilder().setAcceptUnworkable(true);
        } else if (change.hasUpdateSchedule()) {
            accepted.getUpdateScheduleBuilder().setAcceptUnworkable(true);
        }
        return accepted.build();
    }

    private static PlannedChange removal(Message object) {
        return new PlannedChange(
                change(Changes.nameOf(object), Change.CHANGE_DELETE).build(), Optional.of(Changes.delete(object)));
    }

    static PlannedChange nothing(String name, Change change, String note) {
        return new PlannedChange(change(name, change).setNote(note).build(), Optional.empty());
    }

    private static SettingsChange.Builder change(String name, Change change) {
        return SettingsChange.newBuilder().setObject(name).setChange(change);
    }
}
