package io.usher.node.api.mapping;

import io.usher.core.model.LogTime;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.Holiday;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerCause;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.power.Rollout;
import io.usher.core.model.power.ScheduledMinimum;
import io.usher.core.model.power.TemplateVersion;
import io.usher.core.model.power.Timetable;
import io.usher.node.api.field.FieldChecks;
import io.usher.proto.v1.Dedication;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.Power;
import io.usher.proto.v1.PowerFailure;
import io.usher.proto.v1.TemplateStatus;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Maps the power of hosts and the power policies of pools. */
public final class PowerMapping {

    private static final EnumMapping<PowerState, Power.State> STATES =
            EnumMapping.of(PowerState.class, Power.State.class, "STATE_");
    private static final EnumMapping<PowerCause, Power.Cause> CAUSES =
            EnumMapping.of(PowerCause.class, Power.Cause.class, "CAUSE_");
    private static final EnumMapping<PowerAction, PowerFailure.Action> ACTIONS =
            EnumMapping.of(PowerAction.class, PowerFailure.Action.class, "ACTION_");

    private static final PowerPolicy DEFAULTS = PowerPolicy.DEFAULTS;

    private PowerMapping() {}

    /** Reads a filter by power state; empty for all hosts. */
    public static Optional<PowerState> state(Power.State state) {
        return state == Power.State.STATE_UNSPECIFIED ? Optional.empty() : Optional.of(STATES.toCore(state));
    }

    static Power toProto(HostPower power) {
        Power.Builder builder = Power.newBuilder()
                .setState(STATES.toProto(power.state()))
                .setCause(CAUSES.toProto(power.cause()))
                .setClean(power.use() != MachineUse.USED);
        if (power.since().isAfter(LogTime.ZERO)) {
            builder.setStateTime(Times.of(power.since()));
        }
        power.idleSince().map(Times::of).ifPresent(builder::setIdleTime);
        power.failure().map(PowerMapping::toProto).ifPresent(builder::setFailure);
        power.cloned()
                .ifPresent(clone -> builder.getClonedMachineBuilder()
                        .setMachine(clone.identity()
                                .map(known -> known.machine().value())
                                .orElse(""))
                        .setVersion(clone.version())
                        .setTemplate(clone.template().value())
                        .setPersonal(power.isPersonal())
                        .setFailed(clone.stage() == CloneStage.FAILED));
        return builder.build();
    }

    private static PowerFailure toProto(io.usher.core.model.power.PowerFailure failure) {
        return PowerFailure.newBuilder()
                .setAction(ACTIONS.toProto(failure.action()))
                .setReason(failure.reason())
                .setFailureTime(Times.of(failure.time()))
                .setCount(failure.count())
                .setRetryTime(Times.of(failure.pauseEnds()))
                .build();
    }

    /** Returns the status without its counts. */
    static TemplateStatus toProto(Rollout rollout) {
        TemplateStatus.Builder status = TemplateStatus.newBuilder().setRestored(rollout.restored());
        rollout.current().map(PowerMapping::toProto).ifPresent(status::setCurrent);
        rollout.trial().map(PowerMapping::toProto).ifPresent(status::setTrial);
        rollout.rollback().map(PowerMapping::toProto).ifPresent(status::setRollback);
        return status.build();
    }

    private static io.usher.proto.v1.TemplateVersion toProto(TemplateVersion version) {
        var builder = io.usher.proto.v1.TemplateVersion.newBuilder()
                .setNumber(version.number())
                .setTemplate(version.template().value())
                .setPaused(version.isFailing());
        version.failure().map(PowerMapping::toProto).ifPresent(builder::setFailure);
        return builder.build();
    }

    /** Each limit is checked by the core's own record, one field at a time. */
    static Supplier<PowerPolicy> policy(FieldChecks checks, Pool pool) {
        Duration delay = DEFAULTS.stopDelay();
        Duration timeout = DEFAULTS.startTimeout();
        Supplier<Integer> hosts = checks.check(
                "pool.min_running_hosts",
                () -> limits(pool.getMinRunningHosts(), 0, delay, timeout).minHosts());
        Supplier<Integer> seats = checks.check(
                "pool.spare_seats",
                () -> limits(0, pool.getSpareSeats(), delay, timeout).spareSeats());
        Supplier<Duration> stop = checks.check(
                "pool.stop_delay",
                () -> limits(0, 0, pool.hasStopDelay() ? Times.duration(pool.getStopDelay()) : delay, timeout)
                        .stopDelay());
        Supplier<Duration> start = checks.check(
                "pool.start_timeout",
                () -> limits(0, 0, delay, pool.hasStartTimeout() ? Times.duration(pool.getStartTimeout()) : timeout)
                        .startTimeout());
        Supplier<Timetable> timetable = timetable(checks, pool);
        Supplier<Optional<Machine>> template = checks.check("pool.template", () -> template(pool));
        Supplier<Integer> machines = checks.check(
                "pool.max_machines",
                () -> PowerPolicy.requireMaxMachines(
                        pool.getMaxMachines(), !pool.getTemplate().isEmpty()));
        return () -> new PowerPolicy(
                pool.getAutoPower(),
                hosts.get(),
                seats.get(),
                stop.get(),
                start.get(),
                pool.getResetAfterLogOff(),
                pool.getStopAgentless(),
                timetable.get(),
                template.get(),
                machines.get());
    }

    private static Optional<Machine> template(Pool pool) {
        Optional<Machine> template = Names.optional(pool.getTemplate(), Machine::new);
        boolean isDedicated = pool.getDedicated() == Dedication.DEDICATION_USER
                || pool.getDedicated() == Dedication.DEDICATION_DEVICE;
        PoolSettings.requireKeptDesktops(template.isPresent(), pool.getResetAfterLogOff(), isDedicated);
        return template;
    }

    private static PowerPolicy limits(int minHosts, int spareSeats, Duration stopDelay, Duration startTimeout) {
        return new PowerPolicy(false, minHosts, spareSeats, stopDelay, startTimeout, false, false, Timetable.NONE);
    }

    private static Supplier<Timetable> timetable(FieldChecks checks, Pool pool) {
        Supplier<String> zone = checks.check("pool.time_zone", () -> zone(pool.getTimeZone()));
        Supplier<List<ScheduledMinimum>> minimums = checks.check("pool.scheduled_minimums", () -> {
            List<ScheduledMinimum> all = pool.getScheduledMinimumsList().stream()
                    .map(minimum -> new ScheduledMinimum(minimum.getWindow(), minimum.getHosts()))
                    .toList();
            return new Timetable("", all, List.of()).minimums();
        });
        Supplier<List<Holiday>> holidays = checks.check("pool.holidays", () -> {
            List<Holiday> all =
                    pool.getHolidaysList().stream().map(Holiday::new).toList();
            return new Timetable("", List.of(), all).holidays();
        });
        return () -> new Timetable(zone.get(), minimums.get(), holidays.get());
    }

    private static String zone(String name) {
        String bounded = new Timetable(name, List.of(), List.of()).zone();
        try {
            var _ = ZoneId.of(bounded.isEmpty() ? "UTC" : bounded);
            return bounded;
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("must be a time zone such as Europe/Berlin, found '" + name + "'", e);
        }
    }

    static void fill(PowerPolicy policy, Pool.Builder builder) {
        builder.setAutoPower(policy.autoscale())
                .setMinRunningHosts(policy.minHosts())
                .setSpareSeats(policy.spareSeats())
                .setStopDelay(Times.of(policy.stopDelay()))
                .setStartTimeout(Times.of(policy.startTimeout()))
                .setResetAfterLogOff(policy.resetAfterLogOff())
                .setStopAgentless(policy.stopAgentless())
                .setTemplate(policy.template().map(Machine::value).orElse(""))
                .setMaxMachines(policy.maxMachines())
                .setTimeZone(policy.timetable().zone());
        policy.timetable()
                .minimums()
                .forEach(minimum -> builder.addScheduledMinimumsBuilder()
                        .setWindow(minimum.window())
                        .setHosts(minimum.hosts()));
        policy.timetable().holidays().forEach(holiday -> builder.addHolidays(holiday.value()));
    }
}
