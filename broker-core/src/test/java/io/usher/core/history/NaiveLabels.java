package io.usher.core.history;

import io.usher.core.command.AssignSession;
import io.usher.core.history.NaivePlacement.Found;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.Label;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.pool.ClientZone;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.LabelPolicy;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.state.StateImage;
import java.util.ArrayList;
import java.util.List;

/** What labels leave of a pool's hosts, found out host by host. */
final class NaiveLabels {

    private NaiveLabels() {}

    /**
     * Hosts that meet what the resource requires and, of these, the first preference that anybody who is free meets; in
     * a site of the first release also one whose logons fail while others are free.
     */
    static List<Found> search(StateImage image, PoolId pool, Resource resource, AssignSession command) {
        List<Found> suitable = NaiveHealth.offered(image, pool, resource, command);
        boolean isAnySound = suitable.stream().anyMatch(Found::isSound);
        boolean isAnyBelowCeiling = suitable.stream()
                .anyMatch(found -> found.isSound() && !found.verdict().isOverloaded());

        for (Label preferred : preferences(image, resource, command.client())) {
            List<Found> better = suitable.stream()
                    .filter(found -> labels(image, found.host()).contains(preferred))
                    .toList();
            if (better.stream()
                    .filter(found -> !isAnySound || found.isSound())
                    .filter(found -> !isAnyBelowCeiling || !found.verdict().isOverloaded())
                    .anyMatch(Found::mayTakeTheSession)) {
                return numbered(image, pool, better);
            }
        }
        return numbered(image, pool, suitable);
    }

    /** Hosts that carry all that the resource requires. */
    static List<Found> suitable(StateImage image, PoolId pool, Resource resource, UserName user) {
        return NaiveLaunches.forUser(
                image, user, carrying(image, pool, resource.settings().labels().requiredLabels()));
    }

    static List<Found> carrying(StateImage image, PoolId pool, List<Label> wanted) {
        return NaivePlacement.search(image, pool).stream()
                .filter(found -> labels(image, found.host()).containsAll(wanted))
                .toList();
    }

    /** The labels of a host; none of one that was removed. */
    static List<Label> labels(StateImage image, HostId host) {
        return Transition.host(image, host)
                .map(found -> found.settings().labels())
                .orElse(List.of());
    }

    private static List<Label> preferences(StateImage image, Resource resource, ClientInfo client) {
        LabelPolicy policy = resource.settings().labels();
        List<Label> preferences = new ArrayList<>();
        if (policy.preferClientZone() && image.site().isPresent()) {
            for (ClientZone zone : image.site().get().settings().clientZones()) {
                if (preferences.isEmpty() && zone.network().contains(client.address())) {
                    preferences.add(new Label("zone", zone.zone()));
                }
            }
        }
        preferences.addAll(policy.preferredLabels());
        // What is said about by a requirement is met by all or by none.
        preferences.removeIf(preferred ->
                policy.requiredLabels().stream().anyMatch(label -> label.key().equals(preferred.key())));
        return preferences;
    }

    /** In a pool that goes round, the score is the place among those that are left. */
    private static List<Found> numbered(StateImage image, PoolId pool, List<Found> hosts) {
        if (Recount.pool(image, pool).settings().method() != BalancingMethod.ROUND_ROBIN) {
            return hosts;
        }
        List<Found> numbered = new ArrayList<>();
        for (Found found : hosts) {
            long place = found.mayTakeTheSession() ? numbered.size() : 0;
            numbered.add(new Found(found.host(), found.verdict(), place));
        }
        return numbered;
    }
}
