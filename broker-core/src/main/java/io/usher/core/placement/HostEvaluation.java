package io.usher.core.placement;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.health.HealthState;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.power.CloneStage;
import io.usher.core.model.power.HostPower;
import io.usher.core.model.power.MachineUse;
import io.usher.core.model.power.Rollout;

/** Evaluates a host of a pool: filter, then score. */
public final class HostEvaluation {

    private HostEvaluation() {}

    /** The host's verdict, with its score when it may take a session. */
    public static CandidateVerdict of(Candidate candidate, PoolSettings settings, Rollout rollout, FeatureLevel level) {
        Verdict verdict = filter(candidate, settings, settings.dedication().isOn());
        Host host = candidate.host();
        boolean isHeld = host.hasOwnersFiles() || host.isWrongKind(settings, level);
        if (isHeld && (verdict.isPlaceable() || verdict == Verdict.OFF)) {
            verdict = Verdict.NOT_RESET;
        }
        if (verdict.isPlaceable() && level.covers(FeatureLevel.HOME_FOLDERS) && isUnchecked(host)) {
            verdict = Verdict.STARTING;
        }
        if (!verdict.isPlaceable()) {
            return new CandidateVerdict(candidate.id(), verdict, 0, ScoreTerms.NONE);
        }
        if (verdict == Verdict.ELIGIBLE && settings.powerPolicy().isAutomatic()) {
            boolean isOutdated = level.covers(FeatureLevel.OUTDATED_CLONES)
                    && host.cloned()
                            .filter(clone -> rollout.isOutdated(clone.version()))
                            .isPresent();
            verdict = underAutoPower(host, isOutdated);
        }
        PlacementMethod method = PlacementMethod.of(settings.methodInEffect(level));
        ScoreTerms terms = method.terms(candidate, settings);
        return new CandidateVerdict(candidate.id(), verdict, method.score(terms), terms);
    }

    /** The verdict on a host for its own user or device. */
    public static Verdict ofOwn(Candidate candidate, PoolSettings settings) {
        return filter(candidate, settings, false);
    }

    /** The first reason that applies is reported. */
    private static Verdict filter(Candidate candidate, PoolSettings settings, boolean isDedicated) {
        if (candidate.host().isLost()) {
            return Verdict.LOST;
        }
        LogonControl control = candidate.host().settings().logonControl();
        if (control == LogonControl.DISABLED) {
            return Verdict.DISABLED;
        }
        if (control == LogonControl.DRAIN
                || control == LogonControl.DRAIN_UNTIL_RESTART
                || candidate.host().status().load().draining()) {
            return Verdict.DRAINING;
        }
        if (isDedicated && (candidate.bound() || candidate.taken() > 0)) {
            return candidate.bound() ? Verdict.BOUND : Verdict.OCCUPIED;
        }
        Verdict ofPower = ofPower(candidate.host(), settings);
        if (ofPower != Verdict.ELIGIBLE) {
            return ofPower;
        }
        if (!candidate.host().isHealthy()
                && !(candidate.failsOpen() && candidate.host().health().isWorthTrying())) {
            return Verdict.UNHEALTHY;
        }
        if (candidate.taken() >= candidate.maxSessions()) {
            return Verdict.FULL;
        }
        int limit = candidate.policy().pendingLogonLimit().value();
        if (limit > 0 && candidate.pending() >= limit) {
            return Verdict.LOGONS_PENDING;
        }
        return isLastResort(candidate) ? Verdict.DEMOTED : Verdict.ELIGIBLE;
    }

    /** Only its first inventory says whether a new clone has its home folders. */
    private static boolean isUnchecked(Host host) {
        return host.status().epoch() == 0
                && host.cloned()
                        .filter(clone -> clone.stage() != CloneStage.PROVEN)
                        .isPresent();
    }

    private static boolean isLastResort(Candidate candidate) {
        Host host = candidate.host();
        return !host.isHealthy()
                || (host.health().state() == HealthState.RECOVERING
                        && candidate.taken() >= host.health().seatLimit())
                || host.status().failures().areDemoting();
    }

    private static Verdict ofPower(Host host, PoolSettings settings) {
        return switch (host.powerState()) {
            case ON ->
                settings.powerPolicy().resetAfterLogOff() && !isClean(host) ? Verdict.NOT_RESET : Verdict.ELIGIBLE;
            case OFF, ABSENT -> Verdict.OFF;
            case STARTING, CREATING -> Verdict.STARTING;
            case STOPPING, DELETING -> Verdict.STOPPING;
            case RESETTING -> Verdict.RESETTING;
            case FAILED -> Verdict.POWER_FAILED;
        };
    }

    private static boolean isClean(Host host) {
        return host.power().filter(power -> power.use() == MachineUse.CLEAN).isPresent();
    }

    private static Verdict underAutoPower(Host host, boolean isOutdated) {
        if (host.status().load().overloadedSince().isPresent()) {
            return isOutdated ? Verdict.OUTDATED_OVERLOADED : Verdict.OVERLOADED;
        }
        // While no current host has a seat, the fullest outdated ones are not surplus, so that the others can empty.
        if (host.power().filter(HostPower::surplus).isEmpty()) {
            return Verdict.ELIGIBLE;
        }
        return isOutdated ? Verdict.OUTDATED : Verdict.SURPLUS;
    }
}
