package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer;
import io.usher.core.command.ExpireLeases;
import io.usher.core.command.ReportInventory;
import io.usher.core.model.host.InventoryEntry;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.session.FailedLaunch;
import io.usher.core.model.session.OpenResources;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionState;
import io.usher.core.model.session.TicketLaunch;
import io.usher.core.model.session.TrackedLaunches;
import io.usher.core.state.StateImage;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Only an assignment adds a resource to a session. A report releases exactly those that it does not list and that no
 * ticket reserves, and a reservation ends on time. Below level 4 none of this is in the state.
 */
final class OnlyOpenResourcesCount implements Invariant {
    @Override
    public void check(Transition t) {
        for (Session after : t.after().sessions()) {

            assertThat(after.resources()).containsExactlyInAnyOrderElementsOf(NaiveLaunches.counted(after));
            assertThat(after.resources()).containsAll(after.runningResources());
            Transition.session(t.before(), after.id()).ifPresent(before -> checkChange(t, before, after));
        }
        if (!t.isRepeated()
                && t.step().command() instanceof ExpireLeases expire
                && overdue(t.before(), t) <= expire.limit()) {
            assertThat(overdue(t.after(), t))
                    .as("sessions with overdue reservations")
                    .isZero();
        }
    }

    private static void checkChange(Transition t, Session before, Session after) {
        SortedSet<ResourceId> allowed = NaiveLaunches.counted(before);
        boolean isAssigned = t.granted()
                .filter(granted -> granted.session().equals(after.id()))
                .isPresent();
        t.asked()
                .filter(asked -> isAssigned && asked.returnTo().isEmpty())
                .ifPresent(asked -> allowed.add(asked.resource()));
        assertThat(allowed).containsAll(NaiveLaunches.counted(after));
        for (TicketLaunch launch : NaiveLaunches.reservations(before)) {
            boolean isUnused = after.grant().earlier(launch.fence()).isPresent()
                    || (after.grant().fence().equals(launch.fence())
                            && !after.grant().redeemed());
            if (isUnused && launch.reservedUntil().isAfter(t.outcome().time())) {
                assertThat(NaiveLaunches.counted(after)).contains(launch.resource());
            }
        }
        Optional<InventoryEntry> entry = entry(t, after);
        Optional<OpenResources> report = entry.flatMap(InventoryEntry::openResources);
        if (report.isPresent()
                && NaiveLaunches.capabilities(t.before(), after.host()).sessionHelper()) {
            assertThat(NaiveLaunches.counted(after)).isEqualTo(confirmed(t, before, report.get()));
        } else if (report.isEmpty() && after.state() != SessionState.PENDING) {
            NaiveLaunches.reservations(before).forEach(launch -> allowed.remove(launch.resource()));

            assertThat(NaiveLaunches.counted(after).containsAll(allowed))
                    .as("%s keeps %s", after.id(), allowed)
                    .isTrue();
        }
        if (!after.launchFailure().equals(before.launchFailure())) {
            FailedLaunch failed = after.launchFailure().orElseThrow().launch();
            assertThat(entry.flatMap(InventoryEntry::failedLaunch)).contains(failed);
            assertThat(before.launches().orElseThrow().admitted())
                    .anyMatch(launch -> launch.fence().equals(failed.fence())
                            && launch.resource().equals(failed.resource()));
        }
    }

    private static SortedSet<ResourceId> confirmed(Transition t, Session before, OpenResources report) {
        boolean beganWithoutLaunch =
                before.launches().map(TrackedLaunches::beganWithoutLaunch).orElse(true);
        Optional<ResourceId> unnamedDesktop = before.resource()
                .flatMap(t.view()::resource)
                .filter(resource -> beganWithoutLaunch && resource.kind() == ResourceKind.DESKTOP)
                .map(Resource::id);
        SortedSet<ResourceId> left = NaiveLaunches.counted(before);
        left.removeIf(id -> !report.running().contains(id)
                && !report.starting().contains(id)
                && !unnamedDesktop.equals(Optional.of(id)));
        NaiveLaunches.reservations(before).forEach(launch -> left.add(launch.resource()));
        return left;
    }

    private static Optional<InventoryEntry> entry(Transition t, Session session) {
        if (t.isRepeated()
                || !(t.outcome().reply() instanceof Answer.InventoryTaken)
                || !(t.step().command() instanceof ReportInventory inventory)
                || !inventory.host().equals(session.host())) {
            return Optional.empty();
        }
        return inventory.entries().stream()
                .filter(entry -> session.status().hostKey().equals(Optional.of(entry.key())))
                .findFirst();
    }

    private static long overdue(StateImage image, Transition t) {
        return image.sessions().stream()
                .filter(session -> NaiveLaunches.reservations(session).stream()
                        .anyMatch(launch ->
                                !launch.reservedUntil().isAfter(t.outcome().time())))
                .count();
    }
}
