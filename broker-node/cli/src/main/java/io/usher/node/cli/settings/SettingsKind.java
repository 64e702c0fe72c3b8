package io.usher.node.cli.settings;

import com.google.protobuf.Message;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.Folder;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.NotificationRule;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.RoleGrant;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.Site;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The sections of a settings file, in the order in which their objects are made. */
public enum SettingsKind {
    /** Settings of the site itself. */
    SITE("", Site.getDefaultInstance()),
    /** The security settings. */
    SECURITY("", SecuritySettings.getDefaultInstance()),
    /** How the portal presents the site. */
    BRANDING("", Branding.getDefaultInstance()),
    /** Folders of resources. */
    FOLDERS("folders", Folder.getDefaultInstance()),
    /** Pools. */
    POOLS("pools", Pool.getDefaultInstance()),
    /** Published desktops and applications. */
    RESOURCES("resources", Resource.getDefaultInstance()),
    /** Maintenance of pools. */
    SCHEDULES("schedules", Schedule.getDefaultInstance()),
    /** Rules of notifications. */
    NOTIFICATIONS("notificationRules", NotificationRule.getDefaultInstance()),
    /** Identities by role. */
    ROLES("roles", RoleGrant.getDefaultInstance()),
    /** Settings of hosts; their agents create them. */
    HOSTS("hosts", Host.getDefaultInstance());

    private final String collection;
    private final Message empty;

    @SuppressWarnings("ImmutableEnumChecker") // The list cannot be changed.
    private final List<SettingKey> keys;

    SettingsKind(String collection, Message empty) {
        this.collection = collection;
        this.empty = empty;
        this.keys = SettingKey.of(empty.getDescriptorForType());
    }

    /** Name of the section. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The keys of an object, in the order of the API. */
    public List<SettingKey> keys() {
        return this == ROLES ? List.of() : keys;
    }

    static Optional<SettingsKind> of(String word) {
        return Arrays.stream(values()).filter(kind -> kind.word().equals(word)).findFirst();
    }

    /** The key of that name; an option that can be repeated also gives its name in the singular. */
    Optional<SettingKey> key(String name) {
        return SettingKey.accepted(empty.getDescriptorForType()).stream()
                .filter(key -> this != ROLES && key.isCalled(name))
                .findFirst();
    }

    SettingKey required(String name) {
        return key(name).orElseThrow(() -> new IllegalStateException(word() + " have no key " + name));
    }

    /** The resource name of an object, as in pools/office. */
    String nameOf(String id) {
        String prefix = collection + "/";
        if (this == SECURITY) {
            return "securitySettings";
        }
        return isSingle() ? word() : prefix + (id.startsWith(prefix) ? id.substring(prefix.length()) : id);
    }

    /** Whether a site has exactly one object of this kind. */
    boolean isSingle() {
        return collection.isEmpty();
    }

    Message empty() {
        return empty;
    }

    /** Whether the API can remove objects of this kind; hosts are there as long as their agents are. */
    boolean canBeDeleted() {
        return !isSingle() && this != HOSTS;
    }
}
