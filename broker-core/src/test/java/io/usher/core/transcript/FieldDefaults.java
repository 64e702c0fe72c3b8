package io.usher.core.transcript;

import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.broker.StandbySettings;
import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.LogonFailures;
import io.usher.core.model.pool.AutoscalePolicy;
import io.usher.core.model.pool.CounterWeights;
import io.usher.core.model.pool.Counters;
import io.usher.core.model.pool.DedicationPolicy;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.pool.SessionPolicy;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.resource.Filter;
import io.usher.core.model.resource.LabelPolicy;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceLimit;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.schedule.ScheduleProgress;
import io.usher.core.model.security.SecuritySettings;
import io.usher.core.model.session.UserLimit;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** What a field is when it is not written: keeps transcripts to what a story is about. */
final class FieldDefaults {

    private static final Map<Class<?>, Record> BY_RECORD = Map.ofEntries(
            Map.entry(PoolSettings.class, PoolSettings.DEFAULTS),
            Map.entry(HostSettings.class, HostSettings.DEFAULTS),
            Map.entry(SecuritySettings.class, SecuritySettings.DEFAULTS),
            Map.entry(SiteSettings.class, SiteSettings.DEFAULTS),
            Map.entry(StandbySettings.class, StandbySettings.VOTES),
            Map.entry(Counters.class, Counters.ALL),
            Map.entry(CounterWeights.class, CounterWeights.EQUAL),
            Map.entry(ScoreTerms.class, ScoreTerms.NONE),
            Map.entry(SessionPolicy.class, SessionPolicy.ONE_PER_USER),
            Map.entry(UserLimit.class, UserLimit.NONE),
            Map.entry(AutoscalePolicy.class, AutoscalePolicy.NONE),
            Map.entry(PowerPolicy.class, PowerPolicy.DEFAULTS),
            Map.entry(DedicationPolicy.class, DedicationPolicy.NONE),
            Map.entry(LabelPolicy.class, LabelPolicy.NONE),
            Map.entry(ResourceLimit.class, ResourceLimit.NONE),
            Map.entry(Filter.class, Filter.NONE),
            Map.entry(ScheduleProgress.class, ScheduleProgress.NONE),
            Map.entry(LogonFailures.class, LogonFailures.NONE));

    private static final Map<Class<?>, Object> BY_TYPE = Map.ofEntries(
            Map.entry(String.class, ""),
            Map.entry(boolean.class, false),
            Map.entry(int.class, 0),
            Map.entry(long.class, 0L),
            Map.entry(Optional.class, Optional.empty()),
            Map.entry(OptionalInt.class, OptionalInt.empty()),
            Map.entry(List.class, List.of()),
            Map.entry(FeatureLevel.class, FeatureLevel.highest()),
            Map.entry(LogPosition.class, LogPosition.NONE),
            Map.entry(ResourceKind.class, ResourceKind.DESKTOP),
            Map.entry(ResourceState.class, ResourceState.ENABLED));

    private FieldDefaults() {}

    /** The default of a component; empty for one that must be written. */
    static Optional<Object> of(Class<?> owner, RecordComponent component) {
        Record defaults = BY_RECORD.get(owner);
        return defaults != null
                ? Optional.of(Records.read(defaults, component))
                : Optional.ofNullable(BY_TYPE.get(component.getType()));
    }
}
