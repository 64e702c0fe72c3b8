package io.usher.node.api.health;

import io.usher.core.decide.health.HomeFolders;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.Pool;
import io.usher.core.state.BrokerView;
import io.usher.node.api.error.Steps;
import io.usher.node.api.mapping.HealthMapping;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the hosts that need an administrator, with cause and remedy. */
public final class HealthWarnings {

    private static final int MAX_NAMES = 5;

    private HealthWarnings() {}

    /** Reads each host. */
    public static List<Condition> of(BrokerView view) {
        Stream<Problem> pools = view.pools().stream()
                .filter(view::failsOpen)
                .filter(pool -> view.hostsOf(pool.id()).stream()
                        .anyMatch(host -> host.isReady()
                                && !host.isHealthy()
                                && host.health().isWorthTrying()))
                .map(pool -> new Problem(
                        "most hosts of pool " + pool.id()
                                + " are unhealthy, so they still get the users for whom no healthy host has a seat",
                        ""));
        List<Condition> found = new ArrayList<>(ConditionType.HOST_UNHEALTHY.ofEach(
                Stream.concat(byCause(view.hosts()).stream(), pools).toList()));
        List<Host> lost = view.hosts().stream().filter(Host::isLost).toList();
        if (!lost.isEmpty()) {
            String subject = lost.size() == 1 ? "host " + names(lost) + " is" : "hosts " + names(lost) + " are";
            found.add(ConditionType.HOST_LOST.of(new Problem(subject + " lost", remedyForLoss(view, lost.getFirst()))));
        }
        found.addAll(ConditionType.HOST_NEEDS_RESTART.ofEach(restarts(view)));
        view.pools().forEach(pool -> keptFiles(view, pool).ifPresent(found::add));
        return found;
    }

    private static List<Problem> restarts(BrokerView view) {
        List<Host> hosts = view.hosts().stream()
                .filter(host -> host.isReady() && host.health().findings().restartNeeded())
                .toList();
        return hosts.isEmpty()
                ? List.of()
                : List.of(new Problem(
                        "xrdp on " + names(hosts) + " still runs code that an update has replaced",
                        "a restart ends all desktops, so drain each host first, or schedule a reboot"));
    }

    private static Optional<Condition> keptFiles(BrokerView view, Pool pool) {
        boolean resets = pool.settings().powerPolicy().resetAfterLogOff();
        List<Host> kept = view.hostsOf(pool.id()).stream()
                .filter(host -> host.cloned().isPresent()
                        ? !host.isPersonal()
                        : resets && host.machine().isPresent())
                .filter(host -> HomeFolders.keepsFiles(view, host))
                .toList();
        return kept.isEmpty()
                ? Optional.empty()
                : Optional.of(ConditionType.LOCAL_HOMES.of(
                        "pools/" + pool.id(),
                        new Problem(
                                "pool " + pool.id() + " does not delete or reset " + names(kept)
                                        + ", because users' files may be on their disks",
                                "save them and run 'usher host reset', or run 'usher pool update " + pool.id()
                                        + " --disposable-homes true'")));
    }

    private static String names(List<Host> hosts) {
        return hosts.stream().limit(MAX_NAMES).map(host -> host.id().value()).collect(Collectors.joining(", "))
                + (hosts.size() > MAX_NAMES ? " and " + (hosts.size() - MAX_NAMES) + " more" : "");
    }

    /** Returns one sentence for each cause, since many hosts may share one. */
    public static List<Problem> byCause(Collection<Host> hosts) {
        Map<HealthCause, List<Host>> unhealthy = hosts.stream()
                .filter(host -> host.isReady() && !host.isHealthy())
                .collect(Collectors.groupingBy(
                        host -> host.health().problems().get(0).cause(), TreeMap::new, Collectors.toList()));
        return unhealthy.values().stream().map(HealthWarnings::sentence).toList();
    }

    private static Problem sentence(List<Host> hosts) {
        Host first = hosts.get(0);
        var problem = HealthMapping.toProto(first.health().problems().get(0), first);
        String names = names(hosts);
        String subject = hosts.size() == 1
                ? "host " + names + " is unhealthy"
                : "hosts " + names + " are unhealthy, for example " + first.id();
        return new Problem(subject + ": " + problem.getDetail(), problem.getRemedy());
    }

    private static String remedyForLoss(BrokerView view, Host host) {
        String check = host.settings().agentlessAddress().isPresent()
                ? "check the machine and its Remote Desktop"
                : "check the machine and 'systemctl status usher-agent'";
        return host.isFromTemplate()
                ? check + ", or to delete " + host.id() + " with its files, " + Steps.toErase(view, host)
                : check + ", or run 'usher host remove " + host.id() + "'";
    }
}
