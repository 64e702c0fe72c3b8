package io.usher.core.decide.health;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.health.HealthCause;
import io.usher.core.model.health.HealthProblem;
import io.usher.core.model.health.HomeLocation;
import io.usher.core.model.health.HostFindings;
import io.usher.core.model.host.Host;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.power.MachineUse;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;

/** What follows from the location of a host's home folders. */
public final class HomeFolders {

    private static final HealthProblem ON_TRIAL = new HealthProblem(
            HealthCause.LOCAL_HOMES, "the home folders are on the clone's own disk, and would be deleted with it");

    private HomeFolders() {}

    /**
     * Whether the machine may hold files of users that its pool has not declared disposable. That includes every used
     * machine whose agent has not said where the home folders are, and every agentless one.
     */
    public static boolean keepsFiles(BrokerView view, Host host) {
        return view.featureLevel().covers(FeatureLevel.HOME_FOLDERS)
                && isUsed(host)
                && !host.health().findings().hasHomes(HomeLocation.REMOTE)
                && !view.pool(host.pool()).orElseThrow().settings().disposableHomes();
    }

    /** The findings after a report. An agent that does not know where the home folders are has not moved them. */
    static HostFindings after(Host host, HostFindings reported, List<HealthProblem> problems, boolean hasUsers) {
        HostFindings known = host.health().findings();
        boolean isStranded =
                (known.hasHomes(HomeLocation.STRANDED) && host.power().isPresent() && isUsed(host))
                        || (hasUsers
                                && problems.stream().anyMatch(problem -> problem.cause() == HealthCause.NOT_MOUNTED));
        return new HostFindings(
                isStranded
                        ? Optional.of(HomeLocation.STRANDED)
                        : reported.homes().or(known::homes),
                reported.restartNeeded());
    }

    /** The problem of a trial clone whose users would lose their files without being told. */
    static Optional<HealthProblem> ofTrial(Pool pool, Host host, HostFindings findings) {
        return host.cloned()
                .filter(clone -> pool.rollout().isTrial(clone.version()) && !clone.personal())
                .filter(clone -> findings.hasHomes(HomeLocation.LOCAL)
                        && !pool.settings().disposableHomes())
                .map(clone -> ON_TRIAL);
    }

    private static boolean isUsed(Host host) {
        return host.power().filter(power -> power.use() != MachineUse.USED).isEmpty();
    }
}
