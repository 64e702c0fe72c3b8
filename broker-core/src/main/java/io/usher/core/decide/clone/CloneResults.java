package io.usher.core.decide.clone;

import io.usher.core.model.Identifier;
import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.health.HealthProblem;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.Registration;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.HostClone;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.PowerAction;
import io.usher.core.model.power.PowerFailure;
import io.usher.core.model.power.PowerState;
import io.usher.core.model.power.Rollout;
import io.usher.core.state.BrokerView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A pool and its hosts, brought up to date with what its clones have shown: which have worked or failed, and what that
 * means for their versions.
 */
public record CloneResults(Pool pool, List<Host> hosts) {
    /** A host reports a health check that hangs only after ten seconds. */
    private static final Duration TRIAL_TIME = Duration.ofSeconds(15);

    public CloneResults {
        hosts = List.copyOf(hosts);
    }

    /** Evaluates the clones among all hosts of the pool. */
    public static CloneResults of(BrokerView view, LogTime now, Pool pool, Collection<Host> found) {
        Pool latest = pool;
        OptionalInt sessionLimit = found.stream()
                .filter(host -> host.cloned().isPresent() && host.isReady())
                .mapToInt(host -> host.registration().sessionLimit())
                .findFirst();
        List<Host> hosts = new ArrayList<>();
        for (Host host : found) {
            if (host.cloned().isEmpty()) {
                hosts.add(
                        host.isFromTemplate() && sessionLimit.isPresent()
                                ? expecting(host, sessionLimit.getAsInt())
                                : host);
                continue;
            }
            Judged judged = judge(latest, host, now, view.featureLevel());
            latest = latest.with(judged.rollout());
            boolean keepsItsKind = view.featureLevel().covers(FeatureLevel.KEPT_MACHINES);
            hosts.add(keepsItsKind ? judged.host() : withOwnership(view, pool, judged.host()));
        }
        return new CloneResults(latest, hosts);
    }

    /** An absent host will have as few seats as its siblings, so that enough machines are created at once. */
    private static Host expecting(Host host, int sessionLimit) {
        Registration known = host.registration();
        Registration expected = new Registration(
                known.incarnation(), known.agentInstance(), known.endpoint(), sessionLimit, known.capabilities());
        return host.with(expected, host.status(), host.changed());
    }

    private record Judged(Rollout rollout, Host host) {}

    private static Judged judge(Pool pool, Host host, LogTime now, FeatureLevel level) {
        Rollout rollout = pool.rollout();
        HostClone clone = host.cloned().orElseThrow();
        if (clone.stage() == CloneStage.PROVEN && !rollout.isTrial(clone.version())) {
            return new Judged(rollout, host);
        }
        HostPower power = host.power().orElseThrow();
        LogTime earliest = rollout.isCandidate(clone.version()) ? power.since().plus(TRIAL_TIME) : power.since();
        if (host.isReady() && host.isHealthy() && host.status().epoch() > 0 && !earliest.isAfter(now)) {
            return new Judged(rollout.succeeded(clone.version()), host.with(clone.in(CloneStage.PROVEN)));
        }
        return failure(pool, host, earliest, now, level)
                .filter(failure -> clone.stage() == CloneStage.NEW)
                .map(failure -> new Judged(
                        rollout.failed(clone.version(), failure.action(), failure.reason(), now),
                        host.with(clone.in(CloneStage.FAILED))))
                .orElse(new Judged(rollout, host));
    }

    private static Optional<PowerFailure> failure(
            Pool pool, Host host, LogTime earliest, LogTime now, FeatureLevel level) {
        HostPower power = host.power().orElseThrow();
        Optional<HealthProblem> ofHomes = host.health().problems().stream()
                .filter(problem -> problem.cause().isAboutHomes())
                .findFirst();
        if (power.state() == PowerState.ON
                && ofHomes.filter(problem -> problem.cause() == HealthCause.LOCAL_HOMES)
                        .isPresent()) {
            return failedStart(
                    "the home folders are on the clone's own disk; mount them from a file server in the"
                            + " template, or run 'usher pool update " + pool.id() + " --disposable-homes true'",
                    now);
        }
        Duration timeout = pool.settings().powerPolicy().startTimeout();
        if (power.state() == PowerState.ON && !earliest.plus(timeout).isAfter(now)) {
            String detail = ofHomes.map(problem -> ": " + problem.detail()).orElse("");
            return failedStart("the host did not become healthy" + PowerFailure.within(timeout, level) + detail, now);
        }
        boolean hasFailed = power.hasFailed(PowerAction.CREATE) || power.hasFailed(PowerAction.START);
        return power.failure().filter(latest -> hasFailed && power.state() == PowerState.FAILED);
    }

    private static Optional<PowerFailure> failedStart(String reason, LogTime now) {
        return Optional.of(
                new PowerFailure(PowerAction.START, Identifier.sanitizeText(reason, PowerFailure.MAX_REASON), now, 1));
    }

    /** Follows a change of the pool's dedication, until the machine is a personal desktop. */
    private static Host withOwnership(BrokerView view, Pool pool, Host host) {
        HostClone clone = host.cloned().orElseThrow();
        boolean isUnused = host.power().orElseThrow().use() != MachineUse.USED;
        boolean isPersonal =
                isUnused ? pool.settings().dedication().isOn() : clone.personal() || Protection.hasBinding(view, host);
        return isPersonal == clone.personal() ? host : host.with(clone.withPersonal(isPersonal));
    }
}
