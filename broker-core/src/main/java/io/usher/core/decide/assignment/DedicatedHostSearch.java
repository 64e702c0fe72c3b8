package io.usher.core.decide.assignment;

import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.decision.CandidateVerdict;
import io.usher.core.model.decision.LimitFinding;
import io.usher.core.model.decision.ScoreTerms;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.decision.VerdictCount;
import io.usher.core.model.host.BindingOwner;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostBinding;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.DedicationPolicy;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.pool.SeatCost;
import io.usher.core.model.session.SessionRequest;
import io.usher.core.placement.Candidate;
import io.usher.core.placement.HostEvaluation;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SeatCount;
import java.util.List;
import java.util.Optional;

/**
 * Finds the host that is dedicated to the user or device. A binding in any pool of the resource counts, whatever the
 * order of the pools: users keep their own desktop although a seat elsewhere is free.
 */
final class DedicatedHostSearch {

    private final BrokerView view;
    private final SessionRequest request;

    DedicatedHostSearch(BrokerView view, SessionRequest request) {
        this.view = view;
        this.request = request;
    }

    /** Whether the owner is unknown because hosts belong to devices and this one does not report its name. */
    boolean isNameMissing(List<PoolId> pools) {
        return request.client().name().isEmpty()
                && pools.stream().anyMatch(pool -> policy(pool).dedicated() == DedicationMode.DEVICE);
    }

    /** The binding in the first pool that has one. */
    Optional<HostBinding> in(List<PoolId> pools) {
        return pools.stream()
                .flatMap(pool -> owner(pool).flatMap(owner -> view.bindings().of(pool, owner)).stream())
                .findFirst();
    }

    /** The potential owner of a host in the pool; empty where hosts are not dedicated. */
    Optional<BindingOwner> owner(PoolId pool) {
        return BindingOwner.of(policy(pool).dedicated(), request.user(), request.client());
    }

    /** Searches the bound host alone; since it admits no other user, no user in the queue of its pool is overtaken. */
    PoolSearch search(HostBinding binding, UsageLimits limits, List<Label> required) {
        Optional<LimitFinding> reached = limits.in(binding.pool());
        boolean isKept = reached.filter(finding -> finding.policy().refuses()).isPresent();
        Verdict verdict = view.host(binding.host())
                .map(host -> verdict(host, binding, required))
                .orElse(Verdict.REMOVED);
        CandidateVerdict standing = new CandidateVerdict(binding.host(), verdict, 0, ScoreTerms.NONE);
        return new PoolSearch(
                isKept || !verdict.isPlaceable() ? Optional.empty() : view.host(binding.host()),
                Optional.empty(),
                isKept ? List.of() : List.of(standing),
                isKept ? List.of() : List.of(new VerdictCount(verdict, 1)),
                isKept ? List.of(reached.orElseThrow()) : List.of(),
                isKept ? Optional.empty() : reached,
                List.of(),
                required);
    }

    private Verdict verdict(Host host, HostBinding binding, List<Label> required) {
        if (!host.settings().labels().containsAll(required)) {
            return Verdict.UNSUITABLE;
        }
        PoolSettings settings = view.pool(host.pool()).orElseThrow().settings();
        if (host.isWrongKind(settings, view.featureLevel())) {
            return Verdict.NOT_RESET;
        }
        SeatCount seats = view.seats(host.id());
        Verdict verdict = HostEvaluation.ofOwn(
                new Candidate(
                        host,
                        view.policyOf(host),
                        seats.taken(),
                        seats.logons(view.featureLevel()),
                        seats.inFlight(),
                        SeatCost.UNKNOWN,
                        false,
                        // Its owner has no other host.
                        true),
                settings);
        if (verdict.isPlaceable() && new SingleSessionHosts(view, request.user()).contains(host.id())) {
            return Verdict.HAS_SESSION;
        }
        boolean isTaken = verdict.isPlaceable()
                && view.featureLevel().covers(FeatureLevel.REVISED_DECISIONS)
                && isUsedByFormerOwner(host, binding);
        return isTaken ? Verdict.OCCUPIED : verdict;
    }

    /**
     * Whether the former owner still has a session there. A manual logon does not count. Nor does a session that began
     * at the device that owns the host and moved to another one with its user.
     */
    private boolean isUsedByFormerOwner(Host host, HostBinding binding) {
        Optional<BindingOwner> owner = owner(host.pool());
        boolean isOfDevice = binding.owner().ownerMode() == DedicationMode.DEVICE;
        LogPosition since = keptSince(binding);
        return view.sessionsOn(host.id()).stream()
                .filter(session -> session.resource().isPresent())
                .filter(session -> !isOfDevice || session.id().created().compareTo(since) < 0)
                .anyMatch(session -> !isSame(
                        BindingOwner.of(policy(host.pool()).dedicated(), session.user(), session.client()), owner));
    }

    private boolean isSame(Optional<BindingOwner> one, Optional<BindingOwner> other) {
        return (one.isPresent() && other.isPresent()) ? one.get().isSame(other.get(), view.names()) : one.equals(other);
    }

    /**
     * The position from which on certainly no user but the owner was admitted there. Before the latest change of the
     * pool its hosts may have been shared for a while, and the binding outlives that.
     */
    private LogPosition keptSince(HostBinding binding) {
        LogPosition pool = view.pool(binding.pool()).orElseThrow().changed();
        return pool.compareTo(binding.changed()) > 0 ? pool : binding.changed();
    }

    private DedicationPolicy policy(PoolId pool) {
        return view.pool(pool).orElseThrow().settings().dedication();
    }
}
