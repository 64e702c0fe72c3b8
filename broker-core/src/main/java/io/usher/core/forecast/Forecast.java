package io.usher.core.forecast;

import io.usher.core.Broker;
import io.usher.core.command.Answer.Granted;
import io.usher.core.command.AssignSession;
import io.usher.core.command.Command;
import io.usher.core.command.CommandContext;
import io.usher.core.command.ControlHostLogons;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.Reply;
import io.usher.core.command.UpdatePool;
import io.usher.core.model.LogPosition;
import io.usher.core.model.UtcOffset;
import io.usher.core.model.decision.Decision;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.state.SeatUse;
import io.usher.core.state.StateImage;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Predicts how a site would react. A separate broker with a copy of the state executes the commands, so the answer
 * follows from the very rules by which the site decides, and the site itself does not change. No time passes and no
 * load is reported meanwhile. Not thread-safe.
 */
public final class Forecast {

    /** The decisions that may explain a forecast, the most useful first. */
    private enum Telling {
        FIRST_WITHOUT_SEAT,
        FIRST_REFUSED,
        LAST_GRANTED
    }

    private final Broker copy;
    private final List<UtcOffset> offsets;
    private final Map<DecisionRule, Integer> granted = new EnumMap<>(DecisionRule.class);
    private final Map<RefusalReason, Integer> refused = new EnumMap<>(RefusalReason.class);
    private final Map<Telling, Decision> telling = new EnumMap<>(Telling.class);

    private Forecast(StateImage image, List<UtcOffset> offsets) {
        this.offsets = List.copyOf(offsets);
        copy = Broker.restore(image);
    }

    /** The answer to a question. */
    public sealed interface Result permits ForecastResult, Impossible {}

    /** The supposed event cannot happen. */
    public record Impossible(Refusal refusal) implements Result {}

    /**
     * Computes a forecast.
     *
     * @param image the state to begin with; unchanged afterwards
     * @param offsets the present ones of the time zones that rules name
     */
    public static Result of(StateImage image, Question question, List<UtcOffset> offsets) {
        return new Forecast(image, offsets).answer(question);
    }

    private Result answer(Question question) {
        SortedMap<HostId, Integer> before = new TreeMap<>();
        copy.view().hosts().forEach(host -> before.put(host.id(), taken(host)));
        List<Session> alreadyLost = lostSessions();
        // For a host that is lost already, the forecast covers its users all the same.
        alreadyLost.removeIf(session -> question.suppositions().contains(new Supposition.HostLost(session.host())));
        for (Supposition supposition : question.suppositions()) {
            Reply reply = suppose(supposition);
            if (reply instanceof Refusal refusal) {
                return new Impossible(refusal);
            }
        }
        if (question.usersReturn()) {
            List<Session> lost = lostSessions();
            lost.removeAll(alreadyLost);
            lost.forEach(this::comeBack);
        }
        question.logons().ifPresent(this::logOn);
        return new ForecastResult(hosts(before), granted, refused, decision());
    }

    private Reply suppose(Supposition supposition) {
        if (supposition instanceof Supposition.HostLost lost) {
            return lose(lost.host());
        }
        if (supposition instanceof Supposition.LogonsControlled controlled) {
            // A forecast closes no hosts, so the minimum of open hosts does not apply.
            return tell(new ControlHostLogons(controlled.host(), controlled.control(), true));
        }
        Supposition.MethodChanged changed = (Supposition.MethodChanged) supposition;
        return copy.view()
                .pool(changed.pool())
                .map(pool -> tell(withMethod(pool, changed)))
                .orElseGet(() -> Refusal.of(RefusalReason.POOL_NOT_FOUND, "pool", changed.pool()));
    }

    private Reply lose(HostId id) {
        return copy.view()
                .host(id)
                .map(host -> tell(new MarkHostLost(
                        id, host.incarnation(), copy.view().siteSettings().lostAfter())))
                .orElseGet(() -> Refusal.of(RefusalReason.HOST_NOT_FOUND, "host", id));
    }

    private static Command withMethod(Pool pool, Supposition.MethodChanged changed) {
        PoolSettings settings = pool.settings().withMethod(changed.method());
        return new UpdatePool(pool.id(), Optional.empty(), pool.description(), settings);
    }

    private List<Session> lostSessions() {
        List<Session> lost = new ArrayList<>(copy.view().sessions());
        lost.removeIf(session -> session.state() != SessionState.LOST);
        return lost;
    }

    /** A session that its host reported without an assignment has no resource to request again. */
    private void comeBack(Session lost) {
        lost.subject().resource().ifPresent(resource -> logOn(new AssignSession(lost.user(), resource, lost.client())));
    }

    private void logOn(Logons logons) {
        for (int n = 1; n <= logons.count(); n++) {
            logOn(logons.nth(n));
        }
    }

    private void logOn(AssignSession command) {
        Reply reply = tell(command.blockingAll().forSite(copy.view().featureLevel(), offsets));
        Optional<Decision> decision = copy.view().decision(copy.view().applied());
        if (reply instanceof Granted grant) {
            granted.merge(grant.rule(), 1, Integer::sum);
            decision.ifPresent(last -> telling.put(Telling.LAST_GRANTED, last));
        } else if (reply instanceof Refusal refusal) {
            refused.merge(refusal.reason(), 1, Integer::sum);
            Telling kind =
                    refusal.reason() == RefusalReason.NO_SEAT ? Telling.FIRST_WITHOUT_SEAT : Telling.FIRST_REFUSED;
            decision.ifPresent(first -> telling.putIfAbsent(kind, first));
        }
    }

    private Optional<Decision> decision() {
        return telling.values().stream().findFirst();
    }

    private List<HostForecast> hosts(Map<HostId, Integer> before) {
        return copy.view().hosts().stream()
                .map(host -> new HostForecast(
                        host,
                        (int) SeatUse.shown(copy.view(), host).seats(),
                        before.getOrDefault(host.id(), 0),
                        taken(host)))
                .toList();
    }

    private int taken(Host host) {
        return copy.view().seats(host.id()).taken();
    }

    private Reply tell(Command command) {
        LogPosition next = new LogPosition(copy.view().applied().index() + 1, 0);
        return copy.apply(new CommandContext(next, copy.view().now(), Optional.empty()), command)
                .reply();
    }
}
