package io.usher.node.cli.settings;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.siteconfig.ServedConfig;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.Folder;
import io.usher.proto.v1.NotificationRule;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.RoleGrant;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.SettingsExport;
import io.usher.proto.v1.Site;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Reads the settings of a site over its API. */
public final class SettingsSource {

    private SettingsSource() {}

    /** All settings with their etags, one kind after the other: what changes meanwhile is there or not. */
    public static SettingsExport read(BrokerClient broker) {
        SettingsExport.Builder export = SettingsExport.newBuilder()
                .setSite(all(SettingsKind.SITE, Site.class, broker).get(0));
        Branding branding =
                plain(all(SettingsKind.BRANDING, Branding.class, broker).get(0));
        if (!branding.equals(CurrentObjects.NO_BRANDING)) {
            export.setBranding(branding);
        }
        SecuritySettings security =
                plain(all(SettingsKind.SECURITY, SecuritySettings.class, broker).get(0));
        if (!security.equals(CurrentObjects.NO_SECURITY)) {
            export.setSecuritySettings(security);
        }
        all(SettingsKind.NOTIFICATIONS, NotificationRule.class, broker)
                .forEach(rule -> export.addNotificationRules(plain(rule)));
        return export.addAllConfig(ConfigPlan.portable(ServedConfig.read(broker)))
                .addAllFolders(outermostFirst(all(SettingsKind.FOLDERS, Folder.class, broker)))
                .addAllPools(all(SettingsKind.POOLS, Pool.class, broker))
                .addAllResources(all(SettingsKind.RESOURCES, Resource.class, broker))
                .addAllSchedules(all(SettingsKind.SCHEDULES, Schedule.class, broker))
                .addAllRoleGrants(all(SettingsKind.ROLES, RoleGrant.class, broker))
                .build();
    }

    private static <M> List<M> all(SettingsKind kind, Class<M> type, BrokerClient broker) {
        return CurrentObjects.of(kind, broker).values().stream().map(type::cast).toList();
    }

    /** Folders after those that they are in. */
    static List<Folder> outermostFirst(Collection<? extends Message> folders) {
        List<Folder> left =
                new ArrayList<>(folders.stream().map(Folder.class::cast).toList());
        List<Folder> sorted = new ArrayList<>();
        Set<String> there = new TreeSet<>(Set.of(""));
        while (!left.isEmpty()) {
            List<Folder> next = left.stream()
                    .filter(folder -> there.contains(folder.getParent()))
                    .toList();
            if (next.isEmpty()) {
                // One was moved between two pages; the site says what is wrong with those that are left.
                sorted.addAll(left);
                return sorted;
            }
            sorted.addAll(next);
            next.forEach(folder -> there.add(folder.getName()));
            left.removeAll(next);
        }
        return sorted;
    }

    /** Returns the settings without the site-specific fields. */
    public static SettingsExport portable(SettingsExport settings) {
        SettingsExport.Builder portable = settings.toBuilder()
                .setSite(plain(settings.getSite()))
                .clearFolders()
                .clearPools()
                .clearResources()
                .clearSchedules()
                .clearRoleGrants();
        settings.getFoldersList().forEach(folder -> portable.addFolders(plain(folder)));
        settings.getPoolsList().forEach(pool -> portable.addPools(plain(pool)));
        settings.getResourcesList().forEach(resource -> portable.addResources(plain(resource)));
        settings.getSchedulesList().forEach(schedule -> portable.addSchedules(plain(schedule)));
        settings.getRoleGrantsList()
                .forEach(grant ->
                        portable.addRoleGrants(grant.toBuilder().clearRevision().build()));
        return portable.build();
    }

    /** An object without its etag, what the broker counts, and what tells one site from the other. */
    static <M extends Message> M plain(M object) {
        Message.Builder plain = object.toBuilder();
        object.getDescriptorForType().getFields().stream()
                .filter(SettingsSource::isOwn)
                .forEach(plain::clearField);
        @SuppressWarnings("unchecked") // A builder builds the type that made it.
        M built = (M) plain.build();
        return built;
    }

    /** Whether a field is not set by administrators, or tells one site from the other. */
    static boolean isOwn(FieldDescriptor field) {
        SettingKey key = new SettingKey(field);
        return key.isOutputOnly()
                || key.declared().getSiteSpecific()
                || field.getName().equals("etag");
    }
}
