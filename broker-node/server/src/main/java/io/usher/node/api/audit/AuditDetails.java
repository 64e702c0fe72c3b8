package io.usher.node.api.audit;

import io.usher.core.model.LogPosition;
import io.usher.core.model.audit.AuditChange;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.pool.UserQuota;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.state.encoding.RecordText;
import io.usher.node.api.audit.StoredValue.Parts;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.AuditEntry.Detail;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Puts the changes of an audit entry in the labels and units of the forms. */
final class AuditDetails {
    private static final String CUT = "...";

    /** A change of these says that the object has come or gone, since they always have a value. */
    private static final Set<String> ALWAYS_SET = Set.of("id", "measure", "purpose", "logonControl");

    /** Of no use to a reader. */
    private static final Pattern INTERNAL =
            Pattern.compile("id|seatCost|ticketKey|sharedAddress\\.createdMillis|progress\\.reached|.*Sha256|previous");

    /** The fields that tell what has happened, and have no former value. */
    private static final Set<String> EVENTS = Set.of(
            "action",
            "cleaned",
            "failedAttempts",
            "jobsOf",
            "joined",
            "logTime",
            "resumed",
            "revoked",
            "secondFactors");

    /** What the core leaves out while it has these values. */
    private static final Map<Class<?>, Record> DEFAULTS =
            Map.of(PowerPolicy.class, PowerPolicy.DEFAULTS, UserQuota.class, UserQuota.DEFAULTS);

    private final Set<Detail> details = new LinkedHashSet<>();
    private final Set<String> added = new HashSet<>();
    private final Set<String> removed = new HashSet<>();

    private AuditDetails(List<AuditChange> changes) {
        for (AuditChange change : changes) {
            if (ALWAYS_SET.contains(change.field())
                    && (change.before().isEmpty() || change.after().isEmpty())) {
                (change.before().isEmpty() ? added : removed).add(change.object());
            }
        }
        changes.forEach(this::take);
    }

    static List<Detail> of(List<AuditChange> changes) {
        return List.copyOf(new AuditDetails(changes).details);
    }

    private void take(AuditChange change) {
        AuditedField field = AuditedField.of(change.object(), change.field());
        if (field.hasParts() && !field.isList() && field.type() != BindingOwner.class) {
            takeParts(change, field);
        } else {
            add(change.object(), field, whole(field, change.before()), whole(field, change.after()));
        }
    }

    private static String whole(AuditedField field, String stored) {
        if (!field.isList() && !field.hasParts()) {
            return AuditValues.of(field, new StoredValue.Text(stored));
        }
        return AuditValues.of(field, StoredValue.read(stored))
                + (stored.endsWith(CUT) ? " (the rest was not recorded)" : "");
    }

    /** The core stores an optional record as one field. */
    private void takeParts(AuditChange change, AuditedField field) {
        if (INTERNAL.matcher(field.path()).matches()) {
            return;
        }
        Parts before = parts(field, change.before());
        Parts after = parts(field, change.after());
        Set<String> names = new LinkedHashSet<>(after.parts().keySet());
        names.addAll(before.parts().keySet());
        boolean isCut = change.before().endsWith(CUT) || change.after().endsWith(CUT);
        for (String name : names) {
            AuditedField part = field.part(name);
            // The list in which a text was cut off may be incomplete.
            if (!isCut || (before.parts().containsKey(name) && after.parts().containsKey(name) && !part.isList())) {
                add(
                        change.object(),
                        part,
                        AuditValues.of(part, before.get(name)),
                        AuditValues.of(part, after.get(name)));
            }
        }
        if (isCut) {
            details.add(detail(change.object(), field)
                    .setAfter("further changes, if any, were not recorded")
                    .build());
        }
    }

    private static Parts parts(AuditedField field, String stored) {
        Record unset = DEFAULTS.get(field.type());
        String text = stored.isEmpty() && unset != null ? RecordText.QUOTED.text(unset) : stored;
        return StoredValue.read(text) instanceof Parts parts ? parts : new Parts(Map.of());
    }

    private void add(String object, AuditedField field, String before, String after) {
        if (before.equals(after)
                || field.type() == LogPosition.class
                || INTERNAL.matcher(field.path()).matches()) {
            return;
        }
        details.add(detail(object, field)
                .setBefore(added.contains(object) || EVENTS.contains(field.path()) ? "" : before)
                .setAfter(removed.contains(object) ? "" : after)
                .build());
    }

    private static Detail.Builder detail(String object, AuditedField field) {
        return Detail.newBuilder()
                .setObject(object)
                .setLabel(field.label())
                .setSetting(field.setting()
                        .map(SettingKey::field)
                        .map(api -> api.getContainingType().getName() + "." + api.getJsonName())
                        .orElse(field.path().equals("measure") ? "NotificationRule.measure" : ""));
    }
}
