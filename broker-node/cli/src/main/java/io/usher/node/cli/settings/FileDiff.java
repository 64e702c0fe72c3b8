package io.usher.node.cli.settings;

import com.google.common.base.Splitter;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import io.usher.client.CallFailedException;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.option.StartConverter.Start;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.schema.Changes;
import io.usher.node.cli.schema.SettingReader;
import io.usher.node.cli.schema.SettingWriter;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.ChangeSettingsRequest.Change;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.SettingsChange.Setting;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares settings files with a site: only the keys that the files have, merged into the present objects. */
final class FileDiff implements DesiredSettings {
    private final SettingsFile files;
    private final BrokerClient trial;
    private final Instant now;

    /**
     * Creates the comparison.
     *
     * @param trial a client whose changes are dry runs
     */
    FileDiff(SettingsFile files, BrokerClient trial, Instant now) {
        this.files = files;
        this.trial = trial;
        this.now = now;
    }

    @Override
    public List<ObjectDiff> compare(SettingsKind kind, Map<String, Message> present) {
        List<Pair> pairs = files.objects().stream()
                .filter(wanted -> wanted.kind() == kind)
                .map(wanted -> pair(wanted, Optional.ofNullable(present.get(wanted.name()))))
                .toList();
        // A plan that is too large is refused, so it is not worth one call for each object.
        boolean isTooLarge = pairs.stream().filter(FileDiff::differsInSubstance).count() > ChangeRun.MAX_CHANGES;
        List<ObjectDiff> diffs =
                pairs.stream().map(pair -> diff(pair, !isTooLarge)).toList();
        return kind == SettingsKind.FOLDERS ? parentsFirst(diffs, present) : diffs;
    }

    private static List<ObjectDiff> parentsFirst(List<ObjectDiff> folders, Map<String, Message> present) {
        Map<String, Message> after = new LinkedHashMap<>(present);
        folders.forEach(folder -> after.put(folder.name(), folder.object()));
        List<String> order = SettingsSource.outermostFirst(after.values()).stream()
                .map(Changes::nameOf)
                .toList();
        return folders.stream()
                .sorted(Comparator.comparingInt(folder -> order.indexOf(folder.name())))
                .toList();
    }

    /** An object as the site has it, if at all, and with the values of the file. */
    private record Pair(DesiredObject wanted, Optional<Message> present, Message after) {
        Message before() {
            return present.orElseGet(wanted::named);
        }
    }

    private Pair pair(DesiredObject wanted, Optional<Message> present) {
        return new Pair(wanted, present, merged(wanted, present.orElseGet(wanted::named)));
    }

    /** Whether more differs than the order and the case, which the site may change. */
    private static boolean differsInSubstance(Pair pair) {
        return pair.present().isEmpty()
                || different(pair.wanted(), pair.before(), pair.after()).stream()
                        .anyMatch(key -> !words(pair.before(), key).equals(words(pair.after(), key)));
    }

    private static Set<String> words(Message object, SettingKey key) {
        return Splitter.on(", ")
                .splitToStream(text(object, key).toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /** @param mayAsk whether a dry run may find out how the site would store the values */
    private ObjectDiff diff(Pair pair, boolean mayAsk) {
        DesiredObject wanted = pair.wanted();
        Optional<Message> present = pair.present();
        Message before = pair.before();
        Message after = pair.after();
        if (after instanceof Host host) {
            requirePool(wanted, host, present.map(Host.class::cast));
        }
        boolean isNew = present.isEmpty() && Changes.canCreate(after);
        List<SettingKey> sent = isNew ? given(wanted) : different(wanted, before, after);
        FieldMask mask = FieldMask.newBuilder().addAllPaths(fields(sent)).build();
        boolean isAsked = present.isPresent() && mayAsk && mayBeRewritten(sent);
        Message stored = isAsked ? dryRun(Changes.update(after, mask), after).orElse(after) : after;
        List<SettingKey> changed = isNew ? sent : different(wanted, before, stored);
        wanted.doubts()
                .forEach(doubt -> files.settle(
                        doubt, isNew || doubt.key().filter(changed::contains).isPresent()));
        List<Setting> settings = changed.stream()
                .map(key -> setting(key, isNew ? Optional.empty() : Optional.of(before), stored))
                .toList();
        return new ObjectDiff(
                after, mask, fields(changed), settings, wanted.place().text(), wanted.lines());
    }

    /** The site sorts lists, folds the case of names in them and rounds times; other values it stores as they are. */
    private static boolean mayBeRewritten(List<SettingKey> keys) {
        return keys.stream()
                .filter(key -> !key.isReference())
                .map(SettingKey::field)
                .anyMatch(field -> field.isRepeated() || field.getJavaType() == FieldDescriptor.JavaType.MESSAGE);
    }

    private void requirePool(DesiredObject wanted, Host host, Optional<Host> present) {
        String place = wanted.lines().getOrDefault("pool", wanted.place().text()) + ": " + wanted.name() + ": ";
        if (present.isEmpty() && Changes.canCreate(host) && host.getPool().isEmpty()) {
            files.refuse(place + "a new agentless host needs its pool; add 'pool: NAME'");
        }
        present.map(Host::getPool)
                .filter(pool -> !pool.equals(host.getPool()))
                .ifPresent(pool -> files.refuse(place + "it is in pool " + Wording.id(pool)
                        + ", and a file does not move hosts; run 'usher host move' first"));
    }

    private static Setting setting(SettingKey key, Optional<Message> before, Message after) {
        Setting.Builder setting = Setting.newBuilder()
                .setKey(key.name())
                .setAfter(text(after, key))
                .addAllAfterItems(SettingWriter.items(key, SettingReader.effectiveValue(after, key)));
        before.ifPresent(object -> setting.setBefore(text(object, key))
                .addAllBeforeItems(SettingWriter.items(key, SettingReader.effectiveValue(object, key))));
        return setting.build();
    }

    /** The object with the values of the file. */
    private Message merged(DesiredObject wanted, Message before) {
        Message.Builder after = before.toBuilder();
        FieldDescriptor etag = before.getDescriptorForType().findFieldByName("etag");
        if (etag != null) {
            after.clearField(etag);
        }
        wanted.values().forEach((key, value) -> {
            after.clearField(key.field());
            value.filter(given -> !(given instanceof Start)).ifPresent(given -> after.setField(key.field(), given));
        });
        if (after instanceof Schedule.Builder schedule) {
            resolveLocalStart(wanted, schedule);
        }
        if (wanted.kind() == SettingsKind.NOTIFICATIONS) {
            // A rule is replaced as a whole, and the default of its time is that of the command.
            SettingKey time = wanted.kind().required("for");
            if (!after.hasField(time.field())) {
                after.setField(time.field(), SettingReader.defaultValue(time));
            }
        }
        return after.build() instanceof Resource resource ? kindOf(resource) : after.build();
    }

    /** A local time is in the zone that the schedule will have, whether the file gives it or not. */
    private void resolveLocalStart(DesiredObject wanted, Schedule.Builder schedule) {
        Object at = wanted.values()
                .getOrDefault(wanted.kind().required("at"), Optional.empty())
                .orElse("");
        if (at instanceof Start start) {
            try {
                ZoneId zone = schedule.getTimeZone().isEmpty() ? ZoneOffset.UTC : ZoneId.of(schedule.getTimeZone());
                schedule.setStartTime(Timestamps.fromMillis(start.in(zone, now).toEpochMilli()));
            } catch (DateTimeException e) {
                files.refuse(wanted.place().text() + ": " + wanted.name() + ": its time zone '" + schedule.getTimeZone()
                        + "' is unknown; add one such as 'time-zone: Europe/Berlin'");
            }
        }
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

    private static List<SettingKey> different(DesiredObject wanted, Message before, Message after) {
        return wanted.values().keySet().stream()
                .filter(key ->
                        !SettingReader.effectiveValue(before, key).equals(SettingReader.effectiveValue(after, key)))
                .toList();
    }

    private static List<SettingKey> given(DesiredObject wanted) {
        return wanted.values().entrySet().stream()
                .filter(value -> value.getValue().isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<String> fields(List<SettingKey> keys) {
        return keys.stream().map(key -> key.field().getName()).toList();
    }

    /** The object as the site would store it; empty if the dry run fails, which the real change then reports. */
    private Optional<Message> dryRun(Change change, Message object) {
        try {
            Message response = Changes.send(Changes.request(change), trial);
            return response.getAllFields().values().stream()
                    .filter(object.getClass()::isInstance)
                    .map(Message.class::cast)
                    .findFirst();
        } catch (CallFailedException e) {
            return Optional.empty();
        }
    }

    private static String text(Message object, SettingKey key) {
        Object value = SettingReader.effectiveValue(object, key);
        // That a protection is turned off must be plain to see.
        boolean isShown = object instanceof SecuritySettings && value instanceof Boolean;
        return value.equals(key.unset()) && !isShown ? "" : SettingWriter.text(key, value);
    }
}
