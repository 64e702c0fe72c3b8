package io.usher.core.decide;

import io.usher.core.command.Answer.ScheduleAnswer;
import io.usher.core.command.CommandContext;
import io.usher.core.decide.common.Ruling;
import io.usher.core.event.Event;
import io.usher.core.event.Event.ScheduleChanged;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.ActionOrder;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.model.schedule.ScheduleAction;
import io.usher.core.model.schedule.ScheduleProgress;
import io.usher.core.model.schedule.ScheduleStep;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionAction;
import io.usher.core.model.session.SessionId;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The effects of a schedule's steps on the hosts of its pool, or of its current batch, and on their sessions. */
final class ScheduleSteps {

    /** Sessions that one command ends at feature level 1; at higher levels {@link ActionDecider#MAX_AT_ONCE}. */
    private static final int MAX_ENDED_AT_FIRST_LEVEL = 5_000;

    private final BrokerView view;
    private final CommandContext context;

    ScheduleSteps(BrokerView view, CommandContext context) {
        this.view = view;
        this.context = context;
    }

    /** @param done the progress if the step is completed */
    Ruling carryOut(Schedule schedule, ScheduleStep step, ScheduleProgress done) {
        return switch (step.action()) {
            case DRAIN -> control(schedule, LogonControl.DRAIN, done);
            case DRAIN_UNTIL_RESTART -> control(schedule, LogonControl.DRAIN_UNTIL_RESTART, done);
            case DISABLE -> control(schedule, LogonControl.DISABLED, done);
            case ENABLE -> enable(schedule, done);
            case LOG_OFF -> end(schedule, ActionKind.LOG_OFF, done);
            case RESET -> end(schedule, ActionKind.RESET, done);
            case MESSAGE -> message(schedule, step, done);
            case REBOOT -> reboot(schedule, done);
        };
    }

    private Ruling control(Schedule schedule, LogonControl control, ScheduleProgress done) {
        LogonDecider logons = new LogonDecider(view, context);
        PoolId pool = schedule.settings().pool();
        List<Host> hosts = hosts(schedule, done).stream()
                .filter(host -> control != LogonControl.DRAIN_UNTIL_RESTART || !isDrainedByHand(host, schedule, done))
                .toList();
        boolean tooFew = !schedule.settings().belowMinimum()
                && logons.refuseToClose(pool, hosts, control).isPresent();
        if (tooFew) {
            return changed(schedule.with(done.upTo(done.stepsDone() - 1, true)), List.of());
        }
        return changed(
                schedule.with(done),
                done.sparesClosed() ? logons.closing(hosts, control) : logons.changesOf(hosts, control));
    }

    /** An administrator who drained the host decides when it opens again; a restart would open it. */
    private boolean isDrainedByHand(Host host, Schedule schedule, ScheduleProgress done) {
        if (done.sparesClosed()) {
            return host.settings().logonControl() == LogonControl.DRAIN
                    && host.closedFrom().isEmpty();
        }
        return view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                && host.settings().logonControl() == LogonControl.DRAIN
                && schedule.settings().steps().subList(0, done.stepsDone()).stream()
                        .noneMatch(step -> step.action() == ScheduleAction.DRAIN);
    }

    /** Lets users in again where the schedule has closed hosts; a schedule that only opens hosts opens all. */
    private Ruling enable(Schedule schedule, ScheduleProgress done) {
        LogonDecider logons = new LogonDecider(view, context);
        List<ScheduleStep> before = schedule.settings().steps().subList(0, done.stepsDone() - 1);
        List<Host> all = List.copyOf(hosts(schedule, done));
        if (done.sparesClosed() && before.stream().anyMatch(ScheduleStep::closes)) {
            return changed(schedule.with(done), logons.reopening(all));
        }
        boolean leavesDisabled = view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS) && hasOnlyDrained(before);
        List<Host> hosts = all.stream()
                .filter(host -> !leavesDisabled || host.settings().logonControl() != LogonControl.DISABLED)
                .toList();
        return changed(schedule.with(done), logons.changesOf(hosts, LogonControl.ENABLED));
    }

    /**
     * Whether these steps drained hosts and disabled none: a disabled host was then disabled by an administrator,
     * perhaps for repair.
     */
    private static boolean hasOnlyDrained(List<ScheduleStep> before) {
        List<ScheduleAction> actions = before.stream().map(ScheduleStep::action).toList();
        return !actions.contains(ScheduleAction.DISABLE)
                && (actions.contains(ScheduleAction.DRAIN) || actions.contains(ScheduleAction.DRAIN_UNTIL_RESTART));
    }

    private Ruling end(Schedule schedule, ActionKind kind, ScheduleProgress done) {
        if (view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)) {
            return endWithActions(schedule, kind, done);
        }
        List<Event> orders = sessions(schedule, done)
                .flatMap(session -> SessionDecider.end(session, kind, context).stream())
                .limit(MAX_ENDED_AT_FIRST_LEVEL)
                .toList();
        return changed(schedule.with(orders.size() == MAX_ENDED_AT_FIRST_LEVEL ? unfinished(done, "") : done), orders);
    }

    /**
     * Each session gets an action of its own, which records the result; where there is no room for one, an order
     * without it. Sessions of a lost host end at once and take no room: the host receives the orders when it is back.
     */
    private Ruling endWithActions(Schedule schedule, ActionKind kind, ScheduleProgress done) {
        ActionDecider actions = new ActionDecider(view, context);
        List<Session> there = sessions(schedule, done)
                .filter(session -> ActionDecider.isPossible(session, kind))
                .limit(ActionDecider.MAX_AT_ONCE)
                .toList();
        List<Event> unnoted = new ArrayList<>();
        for (Session session : there) {
            if (session.state() == SessionState.LOST || actions.hasRoom(session.host())) {
                actions.orderOneOfMany(session, ActionOrder.of(kind));
            } else {
                // Action ids count up from 1, and the two ranges together fit into the available ids.
                LogPosition name = context.position().derived(LogPosition.MAX_COMMANDS - unnoted.size());
                SessionDecider.end(session, new SessionAction(kind, name), context)
                        .ifPresent(unnoted::add);
            }
        }
        boolean isFull = there.size() == ActionDecider.MAX_AT_ONCE;
        return changed(
                schedule.with(isFull ? unfinished(done, "") : done),
                Stream.concat(actions.events().stream(), unnoted.stream()).toList());
    }

    /** In order of id, so that each session gets the message once however many commands it takes. */
    private Ruling message(Schedule schedule, ScheduleStep step, ScheduleProgress done) {
        ActionDecider actions = new ActionDecider(view, context);
        ActionOrder order = new ActionOrder(ActionKind.MESSAGE, step.title(), step.text(), ActionOrder.DEFAULT_TIMEOUT);
        Optional<SessionId> reached = Optional.of(schedule.progress().reached())
                .filter(text -> !text.isEmpty())
                .map(SessionId::parse);
        List<Session> readers = sessions(schedule, done)
                .filter(session -> ActionDecider.isPossible(session, ActionKind.MESSAGE))
                .filter(session ->
                        reached.map(id -> session.id().compareTo(id) > 0).orElse(true))
                .sorted(Comparator.comparing(Session::id))
                .limit(ActionDecider.MAX_AT_ONCE)
                .toList();
        readers.stream()
                .filter(session -> actions.hasRoom(session.host()))
                .forEach(session -> actions.orderOneOfMany(session, order));
        boolean isFull = readers.size() == ActionDecider.MAX_AT_ONCE;
        ScheduleProgress next =
                isFull ? unfinished(done, readers.get(readers.size() - 1).id().toString()) : done;
        return changed(schedule.with(next), actions.events());
    }

    private Ruling reboot(Schedule schedule, ScheduleProgress done) {
        ActionDecider actions = new ActionDecider(view, context);
        ActionOrder order = new ActionOrder(ActionKind.REBOOT, "", "", ActionOrder.REBOOT_TIMEOUT);
        String reached = schedule.progress().reached();
        List<Host> hosts = hosts(schedule, done).stream()
                .filter(host -> host.id().value().compareTo(reached) > 0)
                .limit(ActionDecider.MAX_AT_ONCE)
                .toList();
        List<Host> unasked = new ArrayList<>();
        for (Host host : hosts) {
            if (actions.mayReboot(host) && actions.hasRoom(host.id())) {
                actions.reboot(host, order);
            } else if (host.settings().logonControl() == LogonControl.DRAIN_UNTIL_RESTART
                    && !view.isToReboot(host.id())) {
                unasked.add(host);
            }
        }
        boolean isFull = hosts.size() == ActionDecider.MAX_AT_ONCE;
        ScheduleProgress next =
                isFull ? unfinished(done, hosts.get(hosts.size() - 1).id().value()) : done;
        // These hosts cannot be restarted, and would wait for it.
        List<Event> opened = new LogonDecider(view, context).reopening(unasked);
        return changed(
                schedule.with(next),
                Stream.concat(actions.events().stream(), opened.stream()).toList());
    }

    private Collection<Host> hosts(Schedule schedule, ScheduleProgress done) {
        PoolId pool = schedule.settings().pool();
        return done.batch().isPresent() ? view.hostsOf(pool, done.batch().get()) : view.hostsOf(pool);
    }

    private Stream<Session> sessions(Schedule schedule, ScheduleProgress done) {
        return hosts(schedule, done).stream().flatMap(host -> view.sessionsOn(host.id()).stream());
    }

    /** The step is too large for one command. */
    private static ScheduleProgress unfinished(ScheduleProgress done, String reached) {
        return done.upTo(done.stepsDone() - 1, false).reaching(reached);
    }

    static Ruling changed(Schedule schedule, List<Event> events) {
        List<Event> all = new ArrayList<>(events);
        all.add(new ScheduleChanged(schedule));
        return new Ruling(new ScheduleAnswer(schedule), all);
    }
}
