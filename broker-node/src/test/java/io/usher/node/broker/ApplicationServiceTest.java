package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Channel;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.node.agent.Agent;
import io.usher.node.agent.AgentQuestions;
import io.usher.node.agent.AgentSettings;
import io.usher.node.agent.AgentThreads;
import io.usher.node.agent.catalog.ApplicationAnswers;
import io.usher.node.agent.load.UnknownLoadSource;
import io.usher.node.agent.session.SimulatedSessionSource;
import io.usher.node.process.KernelBootClock;
import io.usher.node.telemetry.BuildVersion;
import io.usher.node.wire.BrokerConnections;
import io.usher.node.wire.BrokerSecurity;
import io.usher.proto.v1.ApplicationServiceGrpc;
import io.usher.proto.v1.CheckApplicationRequest;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.GetApplicationIconRequest;
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.InstalledApplication;
import io.usher.proto.v1.ListInstalledApplicationsRequest;
import io.usher.proto.v1.ListInstalledApplicationsResponse;
import io.usher.proto.v1.PoolServiceGrpc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real agents at two brokers report their .desktop files, while the third broker is down. */
@Timeout(120)
class ApplicationServiceTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final byte[] PNG =
            ByteBuffer.allocate(16 << 10).putLong(0x89504e470d0a1a0aL).array();

    private final AgentThreads threads = AgentThreads.start();
    private final BrokerConnections connections;
    private final List<Agent> agents = new ArrayList<>();

    @TempDir
    private Path folder;

    ApplicationServiceTest() throws IOException {
        connections = BrokerSecurity.of(Optional.empty(), Optional.empty()).connections("test");
    }

    @AfterEach
    void stop() {
        agents.forEach(Agent::close);
        threads.close();
        connections.close();
    }

    @Test
    void combinesTheHostsOfAllBrokers() throws Exception {
        try (FoundedSite site = new FoundedSite(folder)) {
            Channel broker = found(site);
            // Several pages, and more applications than an agent reports.
            startAgent("large", site.at("b1").api().toString(), 510);
            startAgent("small", site.at("b2").api().toString(), 1);
            assertThat(HostServiceGrpc.newBlockingStub(broker)
                            .getHost(GetHostRequest.newBuilder()
                                    .setName("hosts/small")
                                    .build())
                            .getHost()
                            .getAgentVersion())
                    .isEqualTo(BuildVersion.text());
            var stub = ApplicationServiceGrpc.newBlockingStub(broker);

            ListInstalledApplicationsResponse list =
                    stub.listInstalledApplications(ListInstalledApplicationsRequest.newBuilder()
                            .setPool("pools/office")
                            .build());

            assertThat(list.getWarningsList())
                    .containsExactly("\"a0\" is not listed on host large: its program is not installed.");
            assertThat(list.getApplicationsList()).hasSize(500);
            assertThat(list.getApplications(0).getMissingHosts().getCount()).isZero();
            InstalledApplication last = list.getApplications(499);
            assertThat(last.getMissingHosts().getHostsList()).containsExactly("hosts/small");
            assertThat(stub.getApplicationIcon(GetApplicationIconRequest.newBuilder()
                                    .setHost(last.getIconHost())
                                    .setApplication(last.getId())
                                    .build())
                            .getIcon())
                    .isEqualTo("data:image/png;base64," + Base64.getEncoder().encodeToString(PNG));
            CheckApplicationRequest.Builder check = CheckApplicationRequest.newBuilder()
                    .addPools("pools/office")
                    .setCommandLine("sh -c x");
            assertThat(stub.checkApplication(check.build()).getMissingHosts().getCount())
                    .isZero();
            assertThat(stub.checkApplication(check.setApplication(last.getId()).build())
                            .getMissingHosts()
                            .getHostsList())
                    .containsExactly("hosts/small");
        }
    }

    private Channel found(FoundedSite site) throws Exception {
        site.start("b1", site.all("b1", "b2", "b3"), true);
        FoundedSite.Start second = site.start("b2", site.all("b1", "b2", "b3"), true);
        FoundedSite.Start third = site.start("b3", site.all("b1", "b2", "b3"), true);
        second.awaitStart();
        third.awaitStart();
        third.stop();
        await().atMost(LIMIT).until(() -> second.acknowledge("empty").isPresent());
        Channel broker = connections.to(site.at("b2").api().toString());
        PoolServiceGrpc.newBlockingStub(broker)
                .createPool(CreatePoolRequest.newBuilder().setPoolId("office").build());
        return broker;
    }

    private void startAgent(String host, String broker, int applications) throws IOException {
        Path data = folder.resolve(host);
        Files.write(Files.createDirectories(data.resolve("pixmaps")).resolve("icon.png"), PNG);
        Path directory = Files.createDirectories(data.resolve("applications"));
        Files.writeString(directory.resolve("a0.desktop"), "[Desktop Entry]\nType=Application\nName=A\nExec=/gone");
        for (int i = 0; i < applications; i++) {
            Files.writeString(
                    directory.resolve("a" + (1000 + i) + ".desktop"),
                    "[Desktop Entry]\nType=Application\nName=A\nIcon=icon\nExec=sh " + "x".repeat(250));
        }
        ApplicationAnswers answers = ApplicationAnswers.of(Map.of("XDG_DATA_DIRS", data.toString()));
        Agent agent = new Agent(
                new AgentSettings(
                        new AgentSettings.ProposedHost(new HostId(host), new PoolId("office"), "127.0.0.1:3389", 0, 0),
                        List.of(broker),
                        AgentSettings.Timing.DEFAULT),
                new Agent.Parts(
                        new SimulatedSessionSource(),
                        new UnknownLoadSource(),
                        new KernelBootClock(),
                        connections,
                        new AgentQuestions(Optional.empty(), Optional.of(answers))),
                threads);
        agents.add(agent);
        agent.start();
        await().atMost(LIMIT)
                .until(() -> agent.status().toCompletableFuture().join().leaseHeld());
    }
}
