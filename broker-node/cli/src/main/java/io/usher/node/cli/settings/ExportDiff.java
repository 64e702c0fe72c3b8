package io.usher.node.cli.settings;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.usher.node.cli.schema.Changes;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.RoleGrant;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.SettingsExport;
import io.usher.proto.v1.Site;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compares the export of another site with a site: whole objects, which replace the present ones. */
final class ExportDiff implements DesiredSettings {
    private final Map<SettingsKind, List<? extends Message>> objects;

    ExportDiff(SettingsExport export) {
        this.objects = new EnumMap<>(Map.of(
                SettingsKind.SITE, List.of(export.getSite()),
                SettingsKind.FOLDERS, export.getFoldersList(),
                SettingsKind.POOLS, export.getPoolsList(),
                SettingsKind.RESOURCES, export.getResourcesList(),
                SettingsKind.SCHEDULES, export.getSchedulesList(),
                SettingsKind.ROLES, export.getRoleGrantsList()));
        if (export.hasBranding()) {
            Branding named =
                    export.getBranding().toBuilder().setName("branding").build();
            objects.put(SettingsKind.BRANDING, List.of(named));
        }
        if (export.hasSecuritySettings()) {
            objects.put(
                    SettingsKind.SECURITY,
                    List.of(CurrentObjects.NO_SECURITY.toBuilder()
                            .mergeFrom(export.getSecuritySettings())
                            .build()));
        }
        if (export.getNotificationRulesCount() > 0) {
            objects.put(SettingsKind.NOTIFICATIONS, export.getNotificationRulesList());
        }
    }

    /** The kinds that an export has. */
    Set<SettingsKind> kinds() {
        return objects.keySet();
    }

    @Override
    public List<ObjectDiff> compare(SettingsKind kind, Map<String, Message> present) {
        return objects.getOrDefault(kind, List.of()).stream()
                .map(object -> diff(SettingsSource.plain(object), present.get(Changes.nameOf(object))))
                .toList();
    }

    private static ObjectDiff diff(Message object, @Nullable Message present) {
        // The name of a grant is all there is to it.
        if (present == null || object instanceof RoleGrant) {
            return new ObjectDiff(object, Changes.ALL, List.of(), List.of(), "", Map.of());
        }
        FieldDescriptor etag = object.getDescriptorForType().findFieldByName("etag");
        // Branding and security have the site's etag, which an earlier change of the same batch may replace.
        Message guarded = etag == null || object instanceof Branding || object instanceof SecuritySettings
                ? object
                : object.toBuilder().setField(etag, present.getField(etag)).build();
        // A site of a later version may have fields that the other one cannot change; it says which.
        FieldMask mask =
                object instanceof Site || object instanceof SecuritySettings ? copiedFields(object) : Changes.ALL;
        return new ObjectDiff(
                guarded, mask, differences(object, SettingsSource.plain(present)), List.of(), "", Map.of());
    }

    private static List<String> differences(Message one, Message other) {
        return one.getDescriptorForType().getFields().stream()
                .filter(field -> !new SettingKey(field).isAlwaysOn())
                .filter(field -> !one.getField(field).equals(other.getField(field))
                        || (!field.isRepeated() && one.hasField(field) != other.hasField(field)))
                .map(FieldDescriptor::getName)
                .toList();
    }

    /** Not those that tell this site from the other one. */
    private static FieldMask copiedFields(Message object) {
        FieldMask.Builder mask = FieldMask.newBuilder();
        SettingKey.of(object.getDescriptorForType()).stream()
                .filter(key -> !key.declared().getSiteSpecific())
                .forEach(key -> mask.addPaths(key.field().getName()));
        return mask.build();
    }
}
