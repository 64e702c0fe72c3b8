package io.usher.node.replication.codec;

import static java.util.Map.entry;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.StoredNames;
import io.usher.core.model.audit.Former;
import io.usher.core.model.broker.BrokerSettings;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.host.EffectiveHostPolicy;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.AutoscalePolicy;
import io.usher.core.model.pool.CounterWeights;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.SessionPolicy;
import io.usher.core.model.resource.FilterEffect;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.session.OverLimitPolicy;
import io.usher.core.model.session.ReconnectMatch;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionParts;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where records and messages differ: other names, values that old records lack, and types that are written as others.
 * Records and components go by their {@link StoredNames}.
 */
final class BindingRules {

    /**
     * A type that is written as another.
     *
     * @param written the other type
     */
    record Conversion(Class<?> written, Function<Object, Object> encode, Function<Object, Object> decode) {}

    static final Map<Class<?>, Conversion> CONVERSIONS = Map.of(
            // Fractions of a millisecond are cut off.
            Duration.class,
            conversion(Duration::toMillis, long.class, Duration::ofMillis),
            FeatureLevel.class,
            conversion(FeatureLevelCodec::encode, int.class, FeatureLevelCodec::decode),
            Session.class,
            conversion(Session::parts, SessionParts.class, Session::new));

    /** Field names that differ from their component's name. They apply in messages that have such a field. */
    static final Map<String, String> NAMES = Map.ofEntries(
            entry("AutoscalePolicy.holdTime", "scale_hold_millis"),
            entry("AutoscalePolicy.maxHosts", "autoscale_max_hosts"),
            entry("AutoscalePolicy.minHosts", "autoscale_min_hosts"),
            entry("Delivery.state", "delivery"),
            entry("HostPolicy.maxSessions", "max_sessions_per_host"),
            entry("HostPolicy.weight", "host_weight"),
            entry("Lead.leadCause", "cause"),
            entry("ResourceLimit.concurrentUserLimit", "most"),
            entry("ResourceLimit.overConcurrentUserLimit", "policy"),
            entry("ResourceSettings.limit", "concurrent_user_limit"),
            entry("ScoreTerms.cpu", "cpu_term"),
            entry("ScoreTerms.custom", "custom_term"),
            entry("ScoreTerms.memory", "memory_term"),
            entry("ScoreTerms.sessions", "sessions_term"),
            entry("SessionPolicy.userLimit", "user_session_limit"),
            entry("SiteSettings.userLimit", "user_session_limit"),
            entry("UserDomains.domainsKept", "keeps_user_domains"),
            entry("UserLimit.overUserSessionLimit", "policy"),
            entry("UserLimit.userSessionLimit", "most"),
            // Types with a field of their own.
            entry("HostBinding", "binding"),
            entry("RoleAnswer", "role_grant"));

    /** What a missing field means where that is not zero, false, empty or a message of such. */
    static final Map<String, Object> MISSING = Map.ofEntries(
            entry("AutoscalePolicy.holdTime", AutoscalePolicy.NONE.holdTime()),
            entry("AutoscalePolicy.scaleDownPercent", AutoscalePolicy.NONE.scaleDownPercent()),
            entry("AutoscalePolicy.scaleUpPercent", AutoscalePolicy.NONE.scaleUpPercent()),
            entry("BrokerProfile.settings", BrokerSettings.DEFAULTS),
            entry("CounterWeights.cpuWeight", CounterWeights.DEFAULT_WEIGHT),
            entry("CounterWeights.memoryWeight", CounterWeights.DEFAULT_WEIGHT),
            entry("CounterWeights.sessionsWeight", CounterWeights.DEFAULT_WEIGHT),
            entry("DedicationPolicy.dedicated", DedicationMode.OFF),
            entry("Filter.otherwise", FilterEffect.ALLOW),
            entry("ResourceLimit.overConcurrentUserLimit", OverLimitPolicy.WARN_USER_AND_REFUSE),
            entry("ScoreTerms.weight", EffectiveHostPolicy.DEFAULT_WEIGHT),
            entry("SecuritySettings.secondFactor", SecondFactorPolicy.OFF),
            entry("SessionPolicy.prelaunchHold", SessionPolicy.DEFAULT_PRELAUNCH_HOLD),
            entry("SiteSettings.reconnectMatch", ReconnectMatch.USER),
            entry("UserLimit.overUserSessionLimit", OverLimitPolicy.WARN_USER_AND_REFUSE));

    /** Suffixes that field names add to the names of components of these types. */
    private static final Map<Class<?>, String> SUFFIXES =
            Map.of(Duration.class, "_millis", LogTime.class, "_millis", RequestId.class, "_id");

    /** An interface cannot be sealed when its records are in other packages. */
    private static final List<Class<?>> FORMER = List.of(
            Site.class,
            Pool.class,
            Resource.class,
            Folder.class,
            Schedule.class,
            HostSettings.class,
            HostBinding.class);

    /** Cached, since the JDK creates them again on every call. */
    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    private BindingRules() {}

    static RecordComponent[] components(Class<?> type) {
        return COMPONENTS.get(type);
    }

    @SuppressWarnings("unchecked") // a codec is given values of its own type alone
    private static <T, W> Conversion conversion(Function<T, W> encode, Class<W> written, Function<W, T> decode) {
        return new Conversion(written, (Function<Object, Object>) encode, (Function<Object, Object>) decode);
    }

    static String name(Class<?> owner, RecordComponent component) {
        return String.join(".", StoredNames.of(owner), StoredNames.of(component));
    }

    /** The field for a component; null when the message has none, or none that could hold it. */
    static @Nullable FieldDescriptor field(Descriptor message, Class<?> owner, RecordComponent component) {
        String plain = underscored(StoredNames.of(component));
        Class<?> type = valueType(component);
        boolean needsMessage = type.isRecord() && components(type).length > 1;
        String first = NAMES.getOrDefault(name(owner, component), plain.concat(SUFFIXES.getOrDefault(type, "")));
        for (String name : List.of(first, plain)) {
            // Asking the message for a name that it does not have searches all files that it imports.
            for (FieldDescriptor field : message.getFields()) {
                if (field.getName().equals(name) && (!needsMessage || field.getJavaType() == JavaType.MESSAGE)) {
                    return field;
                }
            }
        }
        return null;
    }

    /** The field of a oneof for one of its types: {@code PoolAnswer} is {@code pool}. */
    static FieldDescriptor field(OneofDescriptor oneof, Class<?> type) {
        String plain = underscored(StoredNames.of(type));
        String name = NAMES.getOrDefault(StoredNames.of(type), plain.replace("_answer", ""));
        return oneof.getFields().stream()
                .filter(field -> field.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(oneof.getFullName() + " has no field " + name));
    }

    /** The type of a component, or of what an optional one or a list holds. */
    static Class<?> valueType(RecordComponent component) {
        if (component.getGenericType() instanceof ParameterizedType generic) {
            return (Class<?>) generic.getActualTypeArguments()[0];
        }
        return component.getType() == OptionalInt.class ? int.class : component.getType();
    }

    /** All records of an interface. */
    static Stream<Class<?>> records(Class<?> type) {
        if (type.isRecord()) {
            return Stream.of(type);
        }
        return type == Former.class
                ? FORMER.stream()
                : Arrays.stream(type.getPermittedSubclasses()).flatMap(BindingRules::records);
    }

    /** {@code displayName} as {@code display_name}. */
    static String underscored(String name) {
        StringBuilder words = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char letter = name.charAt(i);
            if (Character.isUpperCase(letter) && !words.isEmpty()) {
                words.append('_');
            }
            words.append(Character.toLowerCase(letter));
        }
        return words.toString();
    }
}
