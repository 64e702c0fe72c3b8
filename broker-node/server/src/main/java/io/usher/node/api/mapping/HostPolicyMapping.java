package io.usher.node.api.mapping;

import com.google.protobuf.Duration;
import io.usher.core.model.host.EffectiveHostPolicy;
import io.usher.core.model.host.EffectiveValue;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.SettingOrigin;
import io.usher.core.model.pool.SessionTimeouts;
import io.usher.node.api.field.FieldChecks;
import io.usher.proto.v1.EffectiveSetting;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Maps settings that hosts inherit. Each limit is checked by the core's own record, one field at a time. */
public final class HostPolicyMapping {

    private static final EnumMapping<SettingOrigin, EffectiveSetting.Origin> ORIGINS =
            EnumMapping.of(SettingOrigin.class, EffectiveSetting.Origin.class, "ORIGIN_");

    private HostPolicyMapping() {}

    /** Reads a weight; 0 means not set. */
    static Supplier<OptionalInt> weight(FieldChecks checks, String field, int set) {
        return checks.check(
                field,
                () -> set == 0
                        ? OptionalInt.empty()
                        : HostPolicy.INHERITED.withWeight(set).weight());
    }

    /** Reads a number of seats; 0 means not set. */
    static Supplier<OptionalInt> maxSessions(FieldChecks checks, String field, int set) {
        return checks.check(
                field,
                () -> set == 0
                        ? OptionalInt.empty()
                        : HostPolicy.INHERITED.withMaxSessions(set).maxSessions());
    }

    /** Reads the guard; 0 means no limit, and a missing field means not set. */
    static Supplier<OptionalInt> pendingLogonLimit(FieldChecks checks, String field, boolean isSet, int set) {
        return checks.check(
                field,
                () -> isSet
                        ? HostPolicy.INHERITED.withPendingLogonLimit(set).pendingLogonLimit()
                        : OptionalInt.empty());
    }

    /**
     * Reads when idle sessions are logged off; a missing field means not set.
     *
     * @param owner the field that holds the two
     */
    static Supplier<SessionTimeouts> timeouts(
            FieldChecks checks, String owner, Optional<Duration> linger, Optional<Duration> disconnected) {
        Supplier<OptionalInt> lingering = seconds(checks, owner + ".linger_timeout", linger);
        Supplier<OptionalInt> left = seconds(checks, owner + ".disconnected_timeout", disconnected);
        return () -> new SessionTimeouts(lingering.get(), left.get());
    }

    /** Reads a field of a message, if it is set. */
    static Optional<Duration> given(boolean isSet, Duration duration) {
        return isSet ? Optional.of(duration) : Optional.empty();
    }

    private static Supplier<OptionalInt> seconds(FieldChecks checks, String field, Optional<Duration> set) {
        return checks.check(
                field,
                () -> set.map(Times::duration)
                        .map(time -> OptionalInt.of(SessionTimeouts.require("the timeout", time)))
                        .orElse(OptionalInt.empty()));
    }

    /** Writes the settings that are set. */
    static void fill(SessionTimeouts timeouts, Consumer<Duration> linger, Consumer<Duration> disconnected) {
        timeouts.lingerSeconds().ifPresent(seconds -> linger.accept(Times.of(java.time.Duration.ofSeconds(seconds))));
        timeouts.disconnectedSeconds()
                .ifPresent(seconds -> disconnected.accept(Times.of(java.time.Duration.ofSeconds(seconds))));
    }

    /** Returns the settings in effect on a host. */
    public static List<EffectiveSetting> toProto(Host host, EffectiveHostPolicy policy) {
        return List.of(
                setting("weight", policy.weight(), host),
                setting("max_sessions", policy.maxSessions(), host),
                setting("pending_logon_limit", policy.pendingLogonLimit(), host),
                setting("linger_timeout", policy.lingerSeconds(), host),
                setting("disconnected_timeout", policy.disconnectedSeconds(), host));
    }

    private static EffectiveSetting setting(String name, EffectiveValue effective, Host host) {
        String source = switch (effective.origin()) {
            case HOST, SESSION_HOST -> Names.of(host.id());
            case POOL -> Names.of(host.pool());
            case SITE -> Names.SITE;
            case DEFAULT -> "";
        };
        return EffectiveSetting.newBuilder()
                .setSetting(name)
                .setValue(effective.value())
                .setOrigin(ORIGINS.toProto(effective.origin()))
                .setSource(source)
                .build();
    }
}
