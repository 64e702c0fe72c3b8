package io.usher.node.cli.settings;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import io.usher.client.CallFailedException;
import io.usher.node.cli.client.BrokerClient;
import io.usher.proto.v1.Folder;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.SettingsChange;
import io.usher.proto.v1.SettingsChange.Change;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changes that give a site the settings of files, in a possible order. What the files do not mention stays. */
public final class ApplyPlan {

    /** Nothing depends on these, and removing them first makes room for others. */
    private static final Set<SettingsKind> REMOVED_FIRST =
            Set.of(SettingsKind.RESOURCES, SettingsKind.SCHEDULES, SettingsKind.NOTIFICATIONS);

    private final BrokerClient trial;
    private final SettingReader defaults;
    private final Map<SettingsKind, Map<String, Message>> present = new EnumMap<>(SettingsKind.class);

    private ApplyPlan(BrokerClient trial, Instant now) {
        this.trial = trial;
        this.defaults = new SettingReader(ZoneOffset.UTC, now);
    }

    /**
     * Compares files with a site.
     *
     * @param prune whether objects are deleted that the files do not name, of the kinds that they have sections for
     */
    public static List<PlannedChange> of(SettingsFile files, BrokerClient broker, boolean prune, Instant now) {
        try (BrokerClient trial = broker.rehearsing()) {
            ApplyPlan plan = new ApplyPlan(trial, now);
            files.kinds().forEach(kind -> plan.present.put(kind, Present.of(kind, broker)));
            return plan.changes(files, prune ? plan.removals(files) : List.of());
        }
    }

    private List<PlannedChange> changes(SettingsFile files, List<PlannedChange> removals) {
        List<PlannedChange> all = new ArrayList<>(
                removals.stream().filter(ApplyPlan::isRemovedFirst).toList());
        for (SettingsKind kind : files.kinds()) {
            ordered(kind, files).forEach(object -> all.add(change(object)));
        }
        removals.stream().filter(removal -> !isRemovedFirst(removal)).forEach(all::add);
        return List.copyOf(all);
    }

    private static boolean isRemovedFirst(PlannedChange removal) {
        return REMOVED_FIRST.stream()
                .anyMatch(kind -> removal.change().getObject().startsWith(kind.nameOf("")));
    }

    private Map<String, Message> presentOf(SettingsKind kind) {
        return present.getOrDefault(kind, Map.of());
    }

    /** Folders after those that they are in. */
    private List<Wanted> ordered(SettingsKind kind, SettingsFile files) {
        List<Wanted> objects =
                files.objects().stream().filter(object -> object.kind() == kind).toList();
        if (kind != SettingsKind.FOLDERS) {
            return objects;
        }
        Map<String, Message> after = new LinkedHashMap<>(presentOf(kind));
        objects.forEach(object -> after.put(object.name(), merged(object)));
        List<String> order =
                outermostFirst(after.values()).stream().map(Present::nameOf).toList();
        return objects.stream()
                .sorted(Comparator.comparing(object -> order.indexOf(object.name())))
                .toList();
    }

    private static List<Folder> outermostFirst(Collection<Message> folders) {
        return SettingsSource.outermostFirst(
                folders.stream().map(Folder.class::cast).toList());
    }

    private List<PlannedChange> removals(SettingsFile files) {
        Set<String> kept = files.objects().stream().map(Wanted::name).collect(Collectors.toSet());
        List<PlannedChange> removals = new ArrayList<>();
        for (SettingsKind kind : files.kinds()) {
            if (kind.canBeDeleted()) {
                List<Message> gone = new ArrayList<>(
                        kind == SettingsKind.FOLDERS
                                ? outermostFirst(presentOf(kind).values())
                                : presentOf(kind).values());
                Collections.reverse(gone);
                gone.stream()
                        .filter(object -> !kept.contains(Present.nameOf(object)))
                        .map(ApplyPlan::removal)
                        .forEach(removals::add);
            }
        }
        return removals;
    }

    private static PlannedChange removal(Message object) {
        return new PlannedChange(
                change(Present.nameOf(object), Change.CHANGE_DELETE).build(), Optional.of(Changes.delete(object)));
    }

    private PlannedChange change(Wanted wanted) {
        Optional<Message> there = Optional.ofNullable(presentOf(wanted.kind()).get(wanted.name()));
        String place = wanted.place().text();
        if (there.isEmpty() && wanted.kind() != SettingsKind.HOSTS) {
            return created(wanted, place);
        }
        Message before = there.orElseGet(wanted::named);
        Message after = merged(wanted);
        List<SettingKey> keys = different(wanted, before, after);
        if (keys.isEmpty() && there.isPresent()) {
            return new PlannedChange(
                    change(wanted.name(), Change.CHANGE_UNCHANGED).build(), Optional.empty(), place, wanted.lines());
        }
        var request = Changes.update(after, mask(keys));
        // The site may write a value in another way, such as names in lower case.
        Optional<Message> settled = there.flatMap(same -> settled(request, same));
        List<SettingKey> changed =
                settled.map(object -> different(wanted, before, object)).orElse(keys);
        if (changed.isEmpty() && there.isPresent()) {
            return new PlannedChange(
                    change(wanted.name(), Change.CHANGE_UNCHANGED).build(), Optional.empty(), place, wanted.lines());
        }
        return new PlannedChange(
                described(wanted.name(), Change.CHANGE_UPDATE, changed, before, settled.orElse(after)),
                Optional.of(request),
                place,
                wanted.lines());
    }

    private PlannedChange created(Wanted wanted, String place) {
        Message object = merged(wanted);
        if (object instanceof Schedule schedule
                && schedule.hasStartTime()
                && Timestamps.toMillis(schedule.getStartTime())
                        <= defaults.now().toEpochMilli()) {
            return new PlannedChange(
                    change(wanted.name(), Change.CHANGE_LEFT_OUT)
                            .setNote("it starts in the past")
                            .build(),
                    Optional.empty(),
                    place,
                    wanted.lines());
        }
        List<SettingKey> keys = wanted.values().entrySet().stream()
                .filter(value -> value.getValue().isPresent())
                .map(Map.Entry::getKey)
                .toList();
        return new PlannedChange(
                described(wanted.name(), Change.CHANGE_CREATE, keys, wanted.named(), object),
                Optional.of(Changes.create(object)),
                place,
                wanted.lines());
    }

    /** The object with the values of the file. */
    private Message merged(Wanted wanted) {
        Message before = presentOf(wanted.kind()).getOrDefault(wanted.name(), wanted.named());
        Message.Builder after = before.toBuilder();
        FieldDescriptor etag = before.getDescriptorForType().findFieldByName("etag");
        if (etag != null) {
            after.clearField(etag);
        }
        wanted.values().forEach((key, value) -> {
            if (value.isPresent()) {
                after.setField(key.field(), value.get());
            } else {
                after.clearField(key.field());
            }
        });
        if (wanted.kind() == SettingsKind.NOTIFICATIONS) {
            // A rule is replaced as a whole, and the default of its time is that of the command.
            SettingKey time = wanted.kind().required("for");
            if (!after.hasField(time.field())) {
                after.setField(time.field(), defaults.usual(time));
            }
        }
        return after.build() instanceof Resource resource ? kindOf(resource) : after.build();
    }

    /** What has a command line is an application. */
    private static Resource kindOf(Resource resource) {
        if (resource.getKind() != Resource.Kind.KIND_UNSPECIFIED) {
            return resource;
        }
        return resource.toBuilder()
                .setKind(
                        resource.getCommandLine().isEmpty()
                                ? Resource.Kind.KIND_DESKTOP
                                : Resource.Kind.KIND_APPLICATION)
                .build();
    }

    private List<SettingKey> different(Wanted wanted, Message before, Message after) {
        return wanted.values().keySet().stream()
                .filter(key -> !told(before, key).equals(told(after, key)))
                .toList();
    }

    /** The value of an object; the default for one that the API would fill in. */
    private Object told(Message object, SettingKey key) {
        Object value = SettingReader.of(object, key);
        return value.equals(SettingReader.unset(key.field())) ? defaults.usual(key) : value;
    }

    private static FieldMask mask(List<SettingKey> keys) {
        return FieldMask.newBuilder()
                .addAllPaths(keys.stream().map(key -> key.field().getName()).toList())
                .build();
    }

    /** The object as the site would have it; empty where it does not say, and then the change itself tells why. */
    private Optional<Message> settled(io.usher.proto.v1.ChangeSettingsRequest.Change change, Message same) {
        try {
            Message response = trial.call(Changes.method(change), Changes.request(change));
            return response.getAllFields().values().stream()
                    .filter(same.getClass()::isInstance)
                    .map(Message.class::cast)
                    .findFirst();
        } catch (CallFailedException e) {
            return Optional.empty();
        }
    }

    private SettingsChange described(String name, Change change, List<SettingKey> keys, Message before, Message after) {
        SettingsChange.Builder described = change(name, change);
        for (SettingKey key : keys) {
            described
                    .addFields(key.field().getName())
                    .addSettings(SettingsChange.Setting.newBuilder()
                            .setKey(key.name())
                            .setBefore(change == Change.CHANGE_CREATE ? "" : text(before, key))
                            .setAfter(text(after, key)));
        }
        return described.build();
    }

    private String text(Message object, SettingKey key) {
        Object value = told(object, key);
        return value.equals(SettingReader.unset(key.field())) ? "" : SettingWriter.text(key.field(), value);
    }

    private static SettingsChange.Builder change(String name, Change change) {
        return SettingsChange.newBuilder().setObject(name).setChange(change);
    }

    /** What is deleted, for the question before it. */
    public static Stream<String> deleted(List<PlannedChange> plan) {
        return plan.stream()
                .map(PlannedChange::change)
                .filter(change -> change.getChange() == Change.CHANGE_DELETE)
                .map(SettingsChange::getObject);
    }
}
