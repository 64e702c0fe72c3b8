package io.usher.node.cli.settings;

import com.google.protobuf.Message;
import io.usher.node.cli.output.Wording;
import io.usher.node.cli.schema.Changes;
import io.usher.node.cli.schema.SettingReader;
import io.usher.node.cli.schema.SettingWriter;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.NotificationRule;
import io.usher.proto.v1.NotificationRule.Measure;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.RoleGrant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The settings of objects as a file has them: only what differs from the defaults. */
final class SiteExport {

    /** Daily operation rather than a setting: a drained host is not to be drained again by an old file. */
    private static final Set<String> LEFT_OUT = Set.of("logon-control");

    /** The section of a kind; empty where there is nothing to tell. */
    Optional<Object> section(SettingsKind kind, Collection<Message> objects, boolean isChosen) {
        Map<String, Object> section = new LinkedHashMap<>();
        for (Message object : objects) {
            if (object instanceof RoleGrant grant) {
                identities(section, grant);
                continue;
            }
            Map<String, Object> settings = settings(kind, object);
            if (kind.isSingle()) {
                return Optional.<Object>of(settings).filter(map -> !settings.isEmpty());
            }
            // A file makes no hosts with an agent, so one without settings of its own says nothing.
            if (kind != SettingsKind.HOSTS || isChosen || !settings.isEmpty()) {
                section.put(Wording.id(Changes.nameOf(object)), settings);
            }
        }
        return Optional.<Object>of(section).filter(map -> !section.isEmpty());
    }

    @SuppressWarnings("unchecked") // Every value of this section is such a list.
    private static void identities(Map<String, Object> section, RoleGrant grant) {
        ((List<String>) section.computeIfAbsent(Wording.word(grant.getRole()), role -> new ArrayList<String>()))
                .add(grant.getIdentity());
    }

    private Map<String, Object> settings(SettingsKind kind, Message object) {
        Map<String, Object> settings = new LinkedHashMap<>();
        for (SettingKey key : kind.keys()) {
            if ((SettingReader.isSet(object, key) || isRequired(object, key))
                    && !isImplied(object, key)
                    && !LEFT_OUT.contains(key.name())) {
                settings.put(key.name(), SettingWriter.write(key, key.valueIn(object)));
            }
        }
        return settings;
    }

    /** A file must have the threshold for seats and sessions, even if it is 0. */
    private static boolean isRequired(Message object, SettingKey key) {
        return object instanceof NotificationRule rule
                && key.name().equals("above")
                && (rule.getMeasure() == Measure.MEASURE_SEATS || rule.getMeasure() == Measure.MEASURE_SESSIONS);
    }

    /** The command line says which kind of resource it is, and an agent which pool its host is in. */
    private static boolean isImplied(Message object, SettingKey key) {
        if (object instanceof Host host) {
            return key.field().getNumber() == Host.POOL_FIELD_NUMBER
                    && host.getAgentlessAddress().isEmpty();
        }
        return object instanceof Resource && key.field().getNumber() == Resource.KIND_FIELD_NUMBER;
    }
}
