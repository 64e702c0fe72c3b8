package io.usher.core.forecast;

import io.usher.core.Outcome;
import io.usher.core.command.AdmitNext;
import io.usher.core.command.Answer;
import io.usher.core.command.Answer.Granted;
import io.usher.core.command.AssignSession;
import io.usher.core.command.ExpireQueue;
import io.usher.core.command.KeepWaiting;
import io.usher.core.command.Reply;
import io.usher.core.event.Event;
import io.usher.core.forecast.OfficeWeek.Visit;
import io.usher.core.model.host.HostId;
import io.usher.core.model.power.PowerPolicy;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.QueueEntryId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Plays a week of logons against the rules by which a site places sessions and starts and stops machines. */
public final class WeekForecast {

    /** After this time a waiting user gives up. */
    private static final int MAX_WAIT_MINUTES = OfficeWeek.HOUR;

    private final SimulatedPool pool;
    private final SortedMap<QueueEntryId, Visit> waiting = new TreeMap<>();
    private final SortedMap<HostId, List<Granted>> sessions = new TreeMap<>();
    private final SortedMap<Integer, List<Granted>> logOffs = new TreeMap<>();
    /** For each logon that got a seat, the minutes that it waited. */
    private final List<Integer> waits = new ArrayList<>();

    private WeekForecast(WeekQuestion question, PowerStrategy strategy) {
        PowerPolicy policy = strategy.policy(
                question.settings().powerPolicy(), question.seats().size());
        pool = new SimulatedPool(question.settings().with(policy), question.seats(), question.bootMinutes());
    }

    /** The same week with each strategy, in the order of the constants. */
    public static List<WeekResult> of(WeekQuestion question) {
        return of(question, () -> {});
    }

    /** The same with a checkpoint, which runs in each simulated minute and may throw to end the forecast. */
    public static List<WeekResult> of(WeekQuestion question, Runnable checkpoint) {
        List<Visit> visits = question.week().visits();
        return Stream.of(PowerStrategy.values())
                .map(strategy -> new WeekForecast(question, strategy).play(strategy, visits, checkpoint))
                .toList();
    }

    private WeekResult play(PowerStrategy strategy, List<Visit> visits, Runnable checkpoint) {
        int next = 0;
        long hostMinutes = 0;
        for (int minute = 0; minute < OfficeWeek.MINUTES; minute++) {
            checkpoint.run();
            pool.registerBooted(minute);
            logOff(minute);
            admit(minute);
            while (next < visits.size() && visits.get(next).arrival() == minute) {
                arrive(visits.get(next++));
            }
            pool.reviewPower(minute);
            hostMinutes += pool.runningMachines();
        }
        int waited = (int) waits.stream().filter(wait -> wait > 0).count();
        int longestWait = waits.stream().max(Integer::compare).orElse(0);
        return new WeekResult(strategy, hostMinutes, visits.size(), waited, longestWait, visits.size() - waits.size());
    }

    private void arrive(Visit visit) {
        Optional<Duration> wait = Optional.of(Duration.ofMinutes(MAX_WAIT_MINUTES));
        Reply reply = pool.apply(
                        visit.arrival(),
                        new AssignSession(
                                new UserName("user-" + visit.user()),
                                SimulatedPool.DESKTOP,
                                ClientInfo.UNKNOWN,
                                List.of(),
                                wait))
                .reply();
        if (reply instanceof Granted grant) {
            logOn(visit.arrival(), visit, grant);
        } else if (reply instanceof Answer.Queued queued) {
            waiting.put(queued.entry(), visit);
        }
    }

    private void admit(int minute) {
        if (waiting.isEmpty()) {
            return;
        }
        List<QueueEntryId> ids = List.copyOf(waiting.keySet());
        for (int from = 0; from < ids.size(); from += KeepWaiting.MAX) {
            pool.apply(minute, new KeepWaiting(ids.subList(from, Math.min(ids.size(), from + KeepWaiting.MAX))));
        }
        int before;
        do {
            before = waiting.size();
            endWaits(minute, pool.apply(minute, new ExpireQueue(1)));
            endWaits(minute, pool.apply(minute, new AdmitNext(SimulatedPool.POOL)));
        } while (waiting.size() < before);
    }

    private void endWaits(int minute, Outcome outcome) {
        for (Event event : outcome.events()) {
            if (event instanceof Event.QueueLeft left) {
                Visit visit = Objects.requireNonNull(waiting.remove(left.entry().id()));
                if (left.outcome() instanceof Granted grant) {
                    logOn(minute, visit, grant);
                }
            }
        }
    }

    private void logOn(int minute, Visit visit, Granted grant) {
        waits.add(minute - visit.arrival());
        pool.logOn(minute, grant);
        sessions.computeIfAbsent(grant.host(), host -> new ArrayList<>()).add(grant);
        logOffs.computeIfAbsent(minute + visit.minutes(), time -> new ArrayList<>())
                .add(grant);
    }

    private void logOff(int minute) {
        SortedMap<HostId, List<Granted>> changed = new TreeMap<>();
        for (Granted grant : Objects.requireNonNullElse(logOffs.remove(minute), List.<Granted>of())) {
            List<Granted> onHost = Objects.requireNonNull(sessions.get(grant.host()));
            onHost.remove(grant);
            changed.put(grant.host(), onHost);
        }
        changed.forEach((host, left) -> pool.report(minute, host, left));
    }
}
