package io.usher.node.cli.settings;

import com.google.protobuf.Message;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.Folder;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.NotificationRule;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.RoleGrant;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.Site;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The sections of a settings file, in the order in which their objects are made. */
public enum SettingsKind {
    /** Settings of the site itself. */
    SITE(
            "",
            Site.getDefaultInstance(),
            Map.of(
                    "host-lease", "8s",
                    "lost-after", "12s",
                    "reconnect-match", "user",
                    "over-user-session-limit", "warn-user-and-refuse",
                    "user-domains", "drop")),
    /** How the portal presents the site. */
    BRANDING("", Branding.getDefaultInstance(), Map.of()),
    /** Folders of resources. */
    FOLDERS("folders", Folder.getDefaultInstance(), Map.of("state", "enabled", "default-rule", "allow")),
    /** Pools. */
    POOLS(
            "pools",
            Pool.getDefaultInstance(),
            Map.ofEntries(
                    Map.entry("method", "resource-based"),
                    Map.entry("counters", "sessions,memory,cpu"),
                    Map.entry("counter-weights", "sessions=100,memory=100,cpu=100"),
                    Map.entry("one-session-per-user", "true"),
                    Map.entry("over-user-session-limit", "warn-user-and-refuse"),
                    Map.entry("ticket-lifetime", "30s"),
                    Map.entry("scale-up-percent", "80"),
                    Map.entry("scale-down-percent", "30"),
                    Map.entry("scale-hold-time", "10m"),
                    Map.entry("dedicated", "off"),
                    Map.entry("stop-delay", "15m"),
                    Map.entry("start-timeout", "5m"),
                    Map.entry("prelaunch-hold", "10m"))),
    /** Published desktops and applications. */
    RESOURCES(
            "resources",
            Resource.getDefaultInstance(),
            Map.of(
                    "state", "enabled",
                    "over-concurrent-user-limit", "warn-user-and-refuse",
                    "default-rule", "allow")),
    /** Maintenance of pools. */
    SCHEDULES("schedules", Schedule.getDefaultInstance(), Map.of()),
    /** Rules of notifications. */
    NOTIFICATIONS("notificationRules", NotificationRule.getDefaultInstance(), Map.of("for", "5m")),
    /** Identities by role. */
    ROLES("roles", RoleGrant.getDefaultInstance(), Map.of()),
    /** Settings of hosts; their agents create them. */
    HOSTS("hosts", Host.getDefaultInstance(), Map.of("logon-control", "enabled"));

    private final String collection;
    private final Message empty;

    @SuppressWarnings("ImmutableEnumChecker") // The list cannot be changed.
    private final List<SettingKey> keys;

    SettingsKind(String collection, Message empty, Map<String, String> defaultValues) {
        this.collection = collection;
        this.empty = empty;
        this.keys = SettingKey.of(empty.getDescriptorForType(), defaultValues);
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
        return keys().stream().filter(key -> key.isCalled(name)).findFirst();
    }

    SettingKey required(String name) {
        return key(name).orElseThrow(() -> new IllegalStateException(word() + " have no key " + name));
    }

    /** The resource name of an object, as in pools/office. */
    String nameOf(String id) {
        String prefix = collection + "/";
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
