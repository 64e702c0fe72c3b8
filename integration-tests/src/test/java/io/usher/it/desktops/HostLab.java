package io.usher.it.desktops;

import com.google.common.base.Suppliers;
import io.usher.it.cluster.TestCluster;
import io.usher.it.fixture.CleanSite;
import io.usher.it.fixture.Fixture;
import io.usher.it.fixture.Workspace;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Three brokers and two real xrdp hosts in the pool office, for stories with xfreerdp. A story begins without sessions.
 * The resource desktop prefers h1, and west prefers h2.
 */
final class HostLab implements Fixture {
    static final LabUser ALICE = LabUser.of("alice", 1);
    static final LabUser BOB = LabUser.of("bob", 2);
    static final LabUser CAROL = LabUser.of("carol", 3);
    private static final List<LabUser> USERS = List.of(ALICE, BOB, CAROL);

    private final Path logs;
    private final TestCluster cluster;
    private final DesktopLab machines;
    private final TrialSite site;
    private final DesktopHost h1;
    private final DesktopHost h2;
    private final CleanSite clean;
    private final Map<DesktopHost, CpuLimit> cpuLimits = new HashMap<>();
    private final Supplier<AgentlessHosts> agentless = Suppliers.memoize(this::addAgentlessHosts);

    HostLab(Workspace workspace) {
        logs = workspace.folder().resolve("lab");
        cluster = workspace.start(DesktopStory.clusterWithLongTimeouts());
        machines = workspace.keep(DesktopLab.start(Path.of(".."), USERS));
        site = workspace.keep(new TrialSite(cluster, machines));
        site.run("pool create office --counters=sessions");
        site.run("resource create desktop --pool=office --prefer-label=zone=east");
        site.run("resource create west --pool=office --prefer-label=zone=west");
        h1 = site.join(addHost(workspace, "h1"), cluster.endpoints().subList(0, 1));
        h2 = site.join(addHost(workspace, "h2"), cluster.endpoints());
        site.run("host update h1 --label=zone=east");
        site.run("host update h2 --label=zone=west");
        clean = new CleanSite(cluster);
    }

    private AgentlessHosts addAgentlessHosts() {
        AgentlessHosts added = AgentlessHosts.addTo(this);
        clean.expectCurrentSettings();
        return added;
    }

    private DesktopHost addHost(Workspace workspace, String name) {
        DesktopHost host = machines.addHost(name);
        cpuLimits.put(host, workspace.keep(new CpuLimit(host)));
        return host;
    }

    /** Limits h1 or h2 for this story. */
    CpuLimit limitCpu(DesktopHost host) {
        CpuLimit limit = Objects.requireNonNull(cpuLimits.get(host));
        limit.apply();
        site.afterTest(limit::lift);
        return limit;
    }

    TestCluster cluster() {
        return cluster;
    }

    DesktopLab machines() {
        return machines;
    }

    TrialSite site() {
        return site;
    }

    /** Its agent is told of the first broker only. */
    DesktopHost h1() {
        return h1;
    }

    DesktopHost h2() {
        return h2;
    }

    /** They start on first use. */
    AgentlessHosts agentless() {
        return agentless.get();
    }

    @Override
    public void reset() {
        site.reset();
        machines.closeClients();
        h1.clearUsers(USERS);
        h2.clearUsers(USERS);
    }

    @Override
    public List<String> leftovers() {
        return clean.leftovers();
    }

    @Override
    public void saveLogs() {
        machines.keepLogs(logs);
    }
}
