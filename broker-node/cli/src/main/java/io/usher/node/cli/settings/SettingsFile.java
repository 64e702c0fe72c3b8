package io.usher.node.cli.settings;

import com.google.common.base.Splitter;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Timestamp;
import io.usher.node.cli.option.DocumentText;
import io.usher.node.cli.output.IconText;
import io.usher.node.cli.schema.Changes;
import io.usher.node.cli.schema.SettingReader;
import io.usher.node.cli.settings.DesiredObject.Doubt;
import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.RawValue;
import io.usher.node.config.option.ValueOrigin;
import io.usher.node.config.option.YamlText;
import io.usher.node.wire.AlwaysOn;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.NotificationRule.Measure;
import io.usher.proto.v1.Role;
import io.usher.proto.v1.RoleGrant;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads files with settings of a site; several describe it together. Collects everything that is wrong with them. */
public final class SettingsFile {

    private static final Pattern NEXT_IDENTITY = Pattern.compile(",\\s*+(?=[a-z][a-z-]{0,15}:)");

    private final Instant now;
    private final ConfigErrors complaints = new ConfigErrors();
    private final ConfigErrors warnings = new ConfigErrors();
    private final ConfigFile config = new ConfigFile(complaints, warnings);
    private final Map<String, DesiredObject> wanted = new LinkedHashMap<>();
    private final Set<SettingsKind> kinds = EnumSet.noneOf(SettingsKind.class);
    private String currentFile = "";

    public SettingsFile(Instant now) {
        this.now = now;
    }

    /** Reads one more text. */
    public void read(String file, String text) {
        currentFile = file;
        if (text.isBlank()) {
            complaints.add(file + ": expected sections such as pools: and resources:, found an empty file");
            return;
        }
        DocumentText.read(file, text, YamlText.Author.PERSON, complaints).forEach(root -> document(file, root));
    }

    private void document(String file, RawValue root) {
        if (!(root instanceof RawValue.Entries sections)) {
            complaints.add(root.place(), "expected sections such as pools: and resources:, found " + root.found());
            return;
        }
        sections.entries().forEach((word, section) -> {
            Optional<SettingsKind> kind = SettingsKind.of(word);
            if (kind.isPresent()) {
                section(kind.get(), section);
            } else if (word.equals(ConfigFile.SECTION)) {
                config.read(file, section);
            } else {
                complaints.add(section.place(), unknown("section", word, sections()));
            }
        });
    }

    static List<String> sections() {
        Stream<String> kinds = Arrays.stream(SettingsKind.values()).map(SettingsKind::word);
        return Stream.concat(kinds, Stream.of(ConfigFile.SECTION)).toList();
    }

    private static String unknown(String what, String word, List<String> known) {
        String meant = SettingReader.meant(word, known);
        return "unknown " + what + " " + word
                + (meant.isEmpty() ? "; expected one of " + String.join(", ", known) : meant);
    }

    private void section(SettingsKind kind, RawValue section) {
        if (isEmpty(section)) {
            // Everything below it is commented out: it says nothing, not even that there are no such objects.
            return;
        }
        kinds.add(kind);
        if (kind.isSingle()) {
            object(kind, "", section);
        } else if (section instanceof RawValue.Entries entries) {
            entries.entries().forEach((id, settings) -> {
                if (kind == SettingsKind.ROLES) {
                    role(id, settings);
                } else {
                    object(kind, id, settings);
                }
            });
        } else {
            complaints.add(section.place(), kind.word(), "names with settings below each", section.found());
        }
    }

    static boolean isEmpty(RawValue value) {
        return value instanceof RawValue.Scalar scalar && scalar.text().isEmpty();
    }

    private void object(SettingsKind kind, String id, RawValue raw) {
        String path = id.isEmpty() ? kind.word() : kind.word() + "." + id;
        String name = kind.nameOf(id);
        if (name.indexOf('/') != name.lastIndexOf('/')) {
            complaints.add(raw.place(), kind.word(), "a name without a slash", "'" + id + "'");
        }
        Map<SettingKey, Optional<Object>> values = new LinkedHashMap<>();
        List<Doubt> doubts = new ArrayList<>();
        if (raw instanceof RawValue.Entries entries) {
            entries.entries().forEach((word, value) -> {
                Optional<SettingKey> key = kind.key(word);
                if (key.isPresent()) {
                    setting(path + "." + word, key.get(), value, values, doubts);
                } else {
                    List<String> known =
                            kind.keys().stream().map(SettingKey::name).toList();
                    complaints.add(value.place(), path + ": " + unknown("setting", word, known));
                }
            });
            requireZone(entries, values);
        } else if (!isEmpty(raw)) {
            complaints.add(raw.place(), path, "settings as keys with values", raw.found());
        }
        if (kind == SettingsKind.SCHEDULES) {
            startsOnceOrAgain(values);
        }
        if (kind == SettingsKind.NOTIFICATIONS && lacksThreshold(values)) {
            complaints.add(raw.place(), path, "the threshold in 'above'", "none");
        }
        add(new DesiredObject(kind, name, kind.empty(), values, doubts, lines(kind, raw), raw.place()));
    }

    private static Map<String, String> lines(SettingsKind kind, RawValue raw) {
        Map<String, String> lines = new HashMap<>();
        if (raw instanceof RawValue.Entries entries) {
            entries.entries()
                    .forEach((word, value) -> kind.key(word)
                            .ifPresent(key -> lines.put(
                                    key.field().getName(), value.place().text())));
        }
        return lines;
    }

    private void setting(
            String path, SettingKey key, RawValue raw, Map<SettingKey, Optional<Object>> values, List<Doubt> doubts) {
        String place = raw.place().text() + ": " + path + ": ";
        SettingReader reader = new SettingReader(now, doubt -> doubts.add(new Doubt(Optional.of(key), place + doubt)));
        try {
            Optional<Object> value = reader.read(key, raw)
                    // The name of an image file is relative to the file that contains it.
                    .map(given -> SettingReader.withImage(
                            key, given, name -> Path.of(currentFile).resolveSibling(name)));
            if (key.isAlwaysOn() && value.equals(Optional.of(false))) {
                warnings.add(raw.place(), AlwaysOn.notice(path));
            } else if (values.put(key, value) != null) {
                complaints.add(place + "is given twice; remove one");
            }
            if (SettingReader.image(key).isPresent()
                    && value.filter(icon -> IconText.isTruncated((String) icon)).isPresent()) {
                warnings.add(place + "the PNG is incomplete, so browsers may not show it; replace it");
            }
        } catch (IllegalArgumentException e) {
            complaints.add(place + e.getMessage());
        }
    }

    /** Seats and sessions need an explicit threshold; for lost hosts and stopped schedules it defaults to 0. */
    private static boolean lacksThreshold(Map<SettingKey, Optional<Object>> values) {
        String measure = Optional.ofNullable(values.get(SettingsKind.NOTIFICATIONS.required("when")))
                .flatMap(value -> value)
                .map(value -> ((EnumValueDescriptor) value).getName())
                .orElse("");
        return !values.containsKey(SettingsKind.NOTIFICATIONS.required("above"))
                && (measure.equals(Measure.MEASURE_SEATS.name()) || measure.equals(Measure.MEASURE_SESSIONS.name()));
    }

    /** Setting one of them clears the other. */
    private static void startsOnceOrAgain(Map<SettingKey, Optional<Object>> values) {
        SettingKey once = SettingsKind.SCHEDULES.required("at");
        SettingKey again = SettingsKind.SCHEDULES.required("cron");
        if (values.containsKey(once) != values.containsKey(again)) {
            values.put(values.containsKey(once) ? again : once, Optional.empty());
        }
    }

    /** A start with an offset needs no zone, and the API then accepts any. */
    private void requireZone(RawValue.Entries entries, Map<SettingKey, Optional<Object>> values) {
        boolean isNeeded = values.getOrDefault(SettingsKind.SCHEDULES.required("at"), Optional.empty())
                .filter(Timestamp.class::isInstance)
                .isEmpty();
        if (isNeeded && entries.entries().get("time-zone") instanceof RawValue.Scalar scalar && !isEmpty(scalar)) {
            try {
                var _ = ZoneId.of(scalar.text());
            } catch (DateTimeException e) {
                complaints.add(scalar.place(), "time-zone", "a time zone such as Europe/Berlin", scalar.found());
            }
        }
    }

    private void role(String word, RawValue raw) {
        List<RawValue> identities = raw instanceof RawValue.Items items ? items.items() : List.of(raw);
        try {
            EnumValueDescriptor role = SettingReader.word(
                    new SettingKey(RoleGrant.getDescriptor().findFieldByNumber(RoleGrant.ROLE_FIELD_NUMBER)), word);
            for (RawValue identity : identities) {
                if (!(identity instanceof RawValue.Scalar scalar)) {
                    complaints.add(identity.place(), "roles." + word, "identities such as cn:alice", identity.found());
                } else if (scalar.isQuoted() && raw instanceof RawValue.Items && !isEmpty(scalar)) {
                    grant(Role.valueOf(role.getName()), scalar.text(), scalar.place(), List.of());
                } else if (!isEmpty(scalar)) {
                    grants(Role.valueOf(role.getName()), scalar);
                }
            }
        } catch (IllegalArgumentException e) {
            complaints.add(raw.place(), "roles: " + e.getMessage());
        }
    }

    private void grants(Role role, RawValue.Scalar identities) {
        for (String identity : Splitter.on(NEXT_IDENTITY).trimResults().split(identities.text())) {
            String doubt = identities.place().text() + ": roles: '" + identity + "' may be one identity or several;"
                    + " give each its kind, as in cn:alice, cn:bob, or write one as ['" + identity + "']";
            List<Doubt> doubts = identity.contains(",") ? List.of(new Doubt(Optional.empty(), doubt)) : List.of();
            grant(role, identity, identities.place(), doubts);
        }
    }

    private void grant(Role role, String identity, ValueOrigin place, List<Doubt> doubts) {
        RoleGrant grant =
                RoleGrant.newBuilder().setRole(role).setIdentity(identity).build();
        add(new DesiredObject(SettingsKind.ROLES, Changes.nameOf(grant), grant, Map.of(), doubts, Map.of(), place));
    }

    private void add(DesiredObject object) {
        Optional<DesiredObject> before = Optional.ofNullable(wanted.putIfAbsent(object.name(), object));
        before.ifPresent(other -> complaints.add(
                object.place(),
                object.name() + " is already given at " + other.place().text() + "; combine the two"));
    }

    /** Adds what is wrong with a file that cannot be read. */
    public void unreadable(String place, String problem) {
        complaints.add(place + ": " + problem);
    }

    /** Adds what turns out to be wrong in the comparison with the site; the text has its place. */
    void refuse(String problem) {
        complaints.add(problem);
    }

    /**
     * Decides about a doubtful value.
     *
     * @param isChange whether the site does not have it yet
     */
    void settle(Doubt doubt, boolean isChange) {
        (isChange ? complaints : warnings).add(doubt.text());
    }

    /** What is applied although it looks wrong, each with its place. */
    List<String> warnings() {
        return warnings.texts();
    }

    /** Everything that is wrong, each with its place. */
    public List<String> problems() {
        return complaints.texts();
    }

    /** Kinds for which there is a section, even an empty one. */
    Set<SettingsKind> kinds() {
        return kinds;
    }

    ConfigFile config() {
        return config;
    }

    /** The objects in the order of the files. */
    List<DesiredObject> objects() {
        return new ArrayList<>(wanted.values());
    }
}
