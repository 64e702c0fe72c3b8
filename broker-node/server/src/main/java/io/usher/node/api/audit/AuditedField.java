package io.usher.node.api.audit;

import static java.util.Map.entry;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.Descriptors.Descriptor;
import io.usher.core.model.LogPosition;
import io.usher.core.model.StoredNames;
import io.usher.core.model.broker.Branding;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.Site;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.HostTrust;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.security.JoinTokenSettings;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.model.security.SecuritySettings;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.section.SiteSections;
import io.usher.node.wire.SettingKey;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A field that audit entries name, with what the core and the API declare about it.
 *
 * @param path as the core names it, such as settings.hosts.maxSessions
 * @param type of the value, or of the items of a list
 * @param hasParts whether that type has several components
 */
record AuditedField(
        String kind,
        String path,
        Class<?> type,
        boolean isList,
        boolean hasParts,
        Optional<SettingKey> setting,
        String label) {
    /** Describing a field takes reflection. The limit is for old entries, in which a user's text can pose as a part. */
    private static final Cache<List<String>, AuditedField> KNOWN =
            CacheBuilder.newBuilder().maximumSize(4_096).build();

    /** @param message has its settings in the API */
    private record Kind(List<Class<?>> records, Optional<Descriptor> message) {
        Kind(Descriptor message, Class<?>... records) {
            this(List.of(records), Optional.of(message));
        }

        Kind(Class<?> only) {
            this(List.of(only), Optional.empty());
        }
    }

    /** By the first part of an object's name. */
    private static final Map<String, Kind> KINDS = Map.ofEntries(
            entry("sites", new Kind(io.usher.proto.v1.Site.getDescriptor(), Site.class)),
            entry(
                    "securitySettings",
                    new Kind(io.usher.proto.v1.SecuritySettings.getDescriptor(), SecuritySettings.class)),
            entry("branding", new Kind(io.usher.proto.v1.Branding.getDescriptor(), Branding.class)),
            entry("pools", new Kind(io.usher.proto.v1.Pool.getDescriptor(), Pool.class)),
            entry("hosts", new Kind(io.usher.proto.v1.Host.getDescriptor(), HostSettings.class, HostTrust.class)),
            entry("resources", new Kind(io.usher.proto.v1.Resource.getDescriptor(), Resource.class)),
            entry("folders", new Kind(io.usher.proto.v1.Folder.getDescriptor(), Folder.class)),
            entry("schedules", new Kind(Schedule.class)),
            entry("brokers", new Kind(BrokerProfile.class)),
            entry("notificationRules", new Kind(NotificationCondition.class)),
            entry("credentials", new Kind(ProgramCredential.class)),
            entry("joinTokens", new Kind(JoinTokenSettings.class)));

    /** The types of what the audit log adds to the fields of records, other than texts and numbers. */
    private static final Map<String, Class<?>> ADDED = Map.of(
            "owner", BindingOwner.class,
            "role", Enum.class,
            "rotation", Enum.class,
            "secondFactors", Enum.class,
            "state", Enum.class,
            "power", Enum.class,
            "action", Enum.class,
            "resumed", boolean.class,
            "cleaned", boolean.class,
            "registered", boolean.class);

    /** The fields that the API calls otherwise, by the end of their paths. */
    private static final Map<String, String> API_NAMES = Map.ofEntries(
            entry("hosts.weight", "hostWeight"),
            entry("hosts.maxSessions", "maxSessionsPerHost"),
            entry("timeouts.lingerSeconds", "lingerTimeout"),
            entry("timeouts.disconnectedSeconds", "disconnectedTimeout"),
            entry("power.autoscale", "autoPower"),
            entry("power.minHosts", "minRunningHosts"),
            entry("timetable.zone", "timeZone"),
            entry("timetable.minimums", "scheduledMinimums"),
            entry("userDomains.domainsKept", "userDomains"),
            entry("secondFactor.required", "secondFactorRequired"),
            entry("secondFactor.enrollUntil", "enrollEndTime"),
            entry("secondFactor.exemptNetworks", "secondFactorExemptNetworks"),
            entry("secondFactor.providerClaims", "secondFactorClaims"));

    /** The labels of fields that declare none, where their names would not do. */
    private static final Map<String, String> LABELS = Map.ofEntries(
            entry("settings.filter.otherwise", "If no rule matches"),
            entry("settings.parent", "Parent folder"),
            entry("settings.once", "Start"),
            entry("settings.recurrence", "Cron expression"),
            entry("settings.zone", "Time zone"),
            entry("settings.batchSize", "Hosts at a time"),
            entry("settings.belowMinimum", "Ignore the pool's minimum of open hosts"),
            entry("settings.filter.rules", "Rules"),
            entry("measure", "Notify about"),
            entry("above", "Alert when above"),
            entry("hold", "For"),
            entry("settings.counters.weights.sessionsWeight", "Weight of sessions"),
            entry("settings.counters.weights.memoryWeight", "Weight of memory"),
            entry("settings.counters.weights.cpuWeight", "Weight of CPU"),
            entry("settings.counters.cpu", "Counters: CPU"),
            entry("apiAddress", "API address"),
            entry("lead.term", "Term"),
            entry("lead.since", "Primary since"),
            entry("lead.leadCause", "Primary by"),
            entry("signIns", "Sign-ins"),
            entry("logonControl", "Logons"),
            entry("maxUses", "Maximum number of uses"));

    /** @param object such as pools/office */
    static AuditedField of(String object, String path) {
        String kind = object.split("/", 2)[0];
        return KNOWN.asMap().computeIfAbsent(List.of(kind, path), _ -> describe(kind, path, typeOf(kind, path)));
    }

    private static Type typeOf(String kind, String path) {
        List<Class<?>> records = KINDS.containsKey(kind) ? KINDS.get(kind).records() : List.of();
        return records.stream()
                .flatMap(root -> typeIn(root, path).stream())
                .findFirst()
                .orElse(
                        kind.equals("config") && isSwitch(path)
                                ? boolean.class
                                : ADDED.getOrDefault(path, String.class));
    }

    private static AuditedField describe(String kind, String path, Type type) {
        Class<?> content = content(type);
        Optional<SettingKey> setting = settingOf(kind, path);
        return new AuditedField(
                kind,
                path,
                content,
                type instanceof ParameterizedType list && list.getRawType() == List.class,
                content.isRecord() && content.getRecordComponents().length > 1 && content != LogPosition.class,
                setting,
                setting.map(key -> key.declared().getLabel())
                        .or(() -> kind.equals("config") ? SiteSections.CATALOG.label(path) : Optional.empty())
                        .orElseGet(() -> LABELS.getOrDefault(path, spelledOut(path))));
    }

    private static boolean isSwitch(String key) {
        return SiteSections.CATALOG.keys().stream()
                .anyMatch(one -> one.name().equals(key) && one.field().input() == ConfigKey.Input.BOOLEAN);
    }

    private static Optional<Type> typeIn(Class<?> root, String path) {
        Optional<Type> type = Optional.of(root);
        for (String name : path.split("\\.", -1)) {
            type = type.map(AuditedField::content).filter(Class::isRecord).stream()
                    .flatMap(owner -> Stream.of(owner.getRecordComponents()))
                    .filter(component -> StoredNames.of(component).equals(name))
                    .map(RecordComponent::getGenericType)
                    .findFirst();
        }
        return type;
    }

    /** That of an optional value or a list. */
    private static Class<?> content(Type type) {
        return (Class<?>) (type instanceof ParameterizedType wrapper ? wrapper.getActualTypeArguments()[0] : type);
    }

    /** A component of its value, or of each of its items. */
    AuditedField part(String name) {
        return KNOWN.asMap()
                .computeIfAbsent(
                        List.of(kind, path, name),
                        _ -> describe(
                                kind, path + "." + name, typeIn(type, name).orElse(String.class)));
    }

    private static Optional<SettingKey> settingOf(String kind, String path) {
        String[] names = path.split("\\.", -1);
        String last = names[names.length - 1];
        String name = names.length > 1 ? API_NAMES.getOrDefault(names[names.length - 2] + "." + last, last) : last;
        return Optional.ofNullable(KINDS.get(kind)).flatMap(Kind::message).stream()
                .flatMap(message -> SettingKey.of(message).stream())
                .filter(key -> key.field().getJsonName().equals(name))
                .filter(key -> !key.declared().getLabel().isEmpty())
                .findFirst();
    }

    /** "Autoscale: min hosts" of settings.autoscale.minHosts. */
    private static String spelledOut(String path) {
        String words = path.replaceFirst("^(settings|policy)\\.(hosts\\.)?", "")
                .replaceAll("([a-z])([A-Z])", "$1 $2")
                .replaceFirst("\\.(at|by)$", " $1")
                .replace(".", ": ")
                .toLowerCase(Locale.ROOT);
        return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
    }
}
