package io.usher.node.api;

import static io.usher.node.api.SampleApplications.entry;
import static io.usher.proto.v1.LaunchFailureCause.LAUNCH_FAILURE_CAUSE_NOT_INSTALLED;
import static io.usher.proto.v1.LaunchFailureCause.LAUNCH_FAILURE_CAUSE_OUTDATED_HOST;
import static io.usher.proto.v1.LaunchFailureCause.LAUNCH_FAILURE_CAUSE_UNSPECIFIED;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.usher.core.command.CreateResource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.resource.ResourceState;
import io.usher.node.api.application.ApplicationGrpc;
import io.usher.node.api.application.CatalogKeeper;
import io.usher.node.api.application.MissingApplications;
import io.usher.node.api.application.TemplateCatalogs;
import io.usher.proto.v1.ApplicationAnswer.Entry;
import io.usher.proto.v1.ApplicationServiceGrpc;
import io.usher.proto.v1.ApplicationServiceGrpc.ApplicationServiceBlockingStub;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.CheckApplicationRequest;
import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import io.usher.proto.v1.ConnectRequest.OpenResources;
import io.usher.proto.v1.ConnectResponse.MessageCase;
import io.usher.proto.v1.Dedication;
import io.usher.proto.v1.GetApplicationIconRequest;
import io.usher.proto.v1.GetPoolRequest;
import io.usher.proto.v1.GetSessionRequest;
import io.usher.proto.v1.InstalledApplication;
import io.usher.proto.v1.LaunchFailureCause;
import io.usher.proto.v1.ListInstalledApplicationsRequest;
import io.usher.proto.v1.ListInstalledApplicationsResponse;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.TemplateStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What administrators and users learn about the applications of a template's versions. */
@Timeout(60)
class TemplateApplicationsTest {
    private static final Entry WRITER = entry("libreoffice-writer", "Writer", "libreoffice --writer");
    private static final Entry CALC = entry("libreoffice-calc", "Calc", "libreoffice --calc");
    private static final Entry GIMP = entry("gimp", "GIMP", "gimp");

    private final ApiFixture api = new ApiFixture().furnish();
    private final List<Runnable> closers = new ArrayList<>();
    private final TemplatePool pool = new TemplatePool(api);
    private long epoch = 1;

    @TempDir
    private Path folder;

    /** The parts of one broker. */
    private record Broker(TemplateCatalogs catalogs, CatalogKeeper keeper, ApplicationServiceBlockingStub stub) {
        ListInstalledApplicationsResponse list() {
            return stub.listInstalledApplications(ListInstalledApplicationsRequest.newBuilder()
                    .setPool("pools/lab")
                    .build());
        }

        List<String> ids() {
            return list().getApplicationsList().stream()
                    .map(InstalledApplication::getId)
                    .toList();
        }

        String icon(InstalledApplication application) {
            return stub.getApplicationIcon(GetApplicationIconRequest.newBuilder()
                            .setHost(application.getIconHost())
                            .setApplication(application.getId())
                            .build())
                    .getIcon();
        }

        List<String> check(String commandLine, String application) {
            return stub.checkApplication(CheckApplicationRequest.newBuilder()
                            .addPools("pools/lab")
                            .setCommandLine(commandLine)
                            .setApplication(application)
                            .build())
                    .getWarningsList();
        }
    }

    @AfterEach
    void close() {
        closers.forEach(Runnable::run);
        api.close();
    }

    @Test
    void listsAndChecksWithoutACloneAlsoAfterARestartAndOnANewBroker() throws Exception {
        Broker first = begin(shared());
        pool.start("lab-001", WRITER);
        publish("ledger", "/opt/ledger.exe");
        first.keeper().update();
        pool.passTrial();
        pool.delete("lab-001");
        first.keeper().update();
        Broker added = broker("b2", first);
        added.keeper().update();

        for (Broker broker : List.of(first, broker("b1"), added)) {
            assertThat(broker.list().getWarningsList()).isEmpty();
            assertThat(broker.ids()).containsExactly(WRITER.getId());
            assertThat(broker.icon(broker.list().getApplications(0))).isEqualTo("data:image/png;base64,iVBORw0KGgo=");
            assertThat(broker.check(WRITER.getCommandLine(), WRITER.getId())).isEmpty();
            assertThat(broker.check("/opt/ledger.exe", "")).isEmpty();
            assertThat(broker.check(CALC.getCommandLine(), CALC.getId()))
                    .singleElement()
                    .asString()
                    .startsWith("\"libreoffice-calc\" is not installed on 3 hosts");
            assertThat(broker.check("xclock", ""))
                    .singleElement()
                    .asString()
                    .startsWith("Could not check whether the template has \"xclock\"");
        }
    }

    @Test
    void tellsAUserToLogOffOnlyWhileThatHelps() throws Exception {
        Broker broker = begin(shared());
        FakeAgent old = pool.start("lab-001", WRITER);
        pool.passTrial();
        publish("writer", WRITER.getCommandLine());
        publish("calc", CALC.getCommandLine());
        publish("gimp", "gimp --no-splash");
        publish("own", "in-the-users-path");
        broker.keeper().update();
        assertThat(fail(old, "gimp", 127)).isEqualTo(LAUNCH_FAILURE_CAUSE_NOT_INSTALLED);

        pool.use("kvm:v2");
        pool.start("lab-002", WRITER, CALC, GIMP);
        broker.keeper().update();
        assertThat(status().getTrialCount()).isOne();
        assertThat(fail(old, "calc", 1)).as("during the trial").isEqualTo(LAUNCH_FAILURE_CAUSE_NOT_INSTALLED);
        pool.passTrial();
        pool.delete("lab-002");

        assertThat(broker.list().getApplications(0).getMissingHosts().getHostsList())
                .containsExactly("hosts/lab-001");
        assertThat(fail(old, "gimp", 127)).isEqualTo(LAUNCH_FAILURE_CAUSE_OUTDATED_HOST);
        assertThat(fail(old, "calc", 1)).isEqualTo(LAUNCH_FAILURE_CAUSE_OUTDATED_HOST);
        assertThat(fail(old, "writer", 1)).isEqualTo(LAUNCH_FAILURE_CAUSE_UNSPECIFIED);
        assertThat(fail(old, "own", 1)).isEqualTo(LAUNCH_FAILURE_CAUSE_UNSPECIFIED);

        pool.use("kvm:v1");
        assertThat(status().getCurrent().getNumber()).as("rolled back").isOne();
        assertThat(fail(old, "gimp", 127)).isEqualTo(LAUNCH_FAILURE_CAUSE_NOT_INSTALLED);
        assertThat(fail(old, "calc", 1)).isEqualTo(LAUNCH_FAILURE_CAUSE_NOT_INSTALLED);
        assertThat(broker.ids()).containsExactly(WRITER.getId());
    }

    @Test
    void aPersonalDesktopNeitherSpeaksForItsTemplateNorIsReplacedAtLogOff() throws Exception {
        Broker broker = begin(Pool.newBuilder().setDedicated(Dedication.DEDICATION_USER));
        FakeAgent own = pool.start("lab-001", WRITER);
        pool.passTrial();
        publish("calc", CALC.getCommandLine());
        broker.keeper().update();
        assertThat(fail(own, "calc", 1)).isEqualTo(LAUNCH_FAILURE_CAUSE_UNSPECIFIED);

        Broker late = broker("b2");
        late.keeper().update();
        assertThat(files("b2")).isEmpty();

        pool.use("kvm:v2");
        pool.start("lab-002", WRITER, CALC);
        broker.keeper().update();
        pool.passTrial();
        assertThat(fail(own, "calc", 1)).isEqualTo(LAUNCH_FAILURE_CAUSE_NOT_INSTALLED);
    }

    @Test
    void aCloneThatHasHadUsersDoesNotChangeWhatIsKnown() throws Exception {
        Broker broker = begin(shared());
        FakeAgent agent = pool.start("lab-001", WRITER);
        pool.passTrial();
        broker.keeper().update();
        publish("gimp", "gimp");
        assertThat(fail(agent, "gimp", 127)).isEqualTo(LAUNCH_FAILURE_CAUSE_NOT_INSTALLED);

        pool.install("lab-001", GIMP);
        broker.keeper().update();

        assertThat(broker.list().getApplications(0).getMissingHosts().getHostsList())
                .containsExactly("hosts/lab-002", "hosts/lab-003");
    }

    @Test
    void doesNotTakeTheHostsNextMachineForTheOneThatItAsked() throws Exception {
        Broker broker = begin(shared());
        pool.start("lab-001", WRITER);
        pool.passTrial();
        pool.onQuestion = _ -> {
            pool.onQuestion = _ -> {};
            pool.delete("lab-001");
            pool.use("kvm:v2");
            pool.start("lab-001", GIMP);
        };

        broker.keeper().update();

        assertThat(files("b1")).isEmpty();
    }

    @Test
    void forgetsVersionsThatAreGoneAndFilesThatAreDamaged() throws Exception {
        Broker broker = begin(shared());
        for (int version = 2; version <= 5; version++) {
            pool.start("lab-001", WRITER);
            broker.keeper().update();
            pool.passTrial();
            pool.delete("lab-001");
            pool.use("kvm:v" + version);
        }
        broker.keeper().update();
        assertThat(files("b1")).hasSize(2);

        for (Path file : files("b1")) {
            Files.writeString(file, "damaged");
        }
        assertThat(broker("b1").ids()).isEmpty();
        assertThat(files("b1")).isEmpty();
    }

    private static Pool.Builder shared() {
        return Pool.newBuilder().setDisposableHomes(true);
    }

    private Broker begin(Pool.Builder settings) throws IOException {
        pool.create(settings);
        pool.use("kvm:v1");
        Broker broker = broker("b1");
        api.causes = new MissingApplications(broker.catalogs());
        return broker;
    }

    private Broker broker(String disk, Broker... others) throws IOException {
        TemplateCatalogs catalogs = new TemplateCatalogs(folder.resolve(disk), Runnable::run);
        catalogs.load();
        List<CatalogKeeper.OtherBroker> links = Stream.of(others)
                .<CatalogKeeper.OtherBroker>map(other -> other.catalogs()::whole)
                .toList();
        String name = InProcessServerBuilder.generateName();
        Server server = InProcessServerBuilder.forName(name)
                .addService(new ApplicationGrpc(api.calls, () -> List.of(pool), catalogs))
                .build()
                .start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        closers.addAll(List.of(channel::shutdownNow, server::shutdownNow));
        return new Broker(
                catalogs,
                new CatalogKeeper(api.calls, catalogs, () -> List.of(pool), () -> links),
                ApplicationServiceGrpc.newBlockingStub(channel));
    }

    private List<Path> files(String disk) throws IOException {
        try (Stream<Path> all = Files.walk(Files.createDirectories(folder.resolve(disk)))) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private TemplateStatus status() {
        return api.pools()
                .getPool(GetPoolRequest.newBuilder().setName("pools/lab").build())
                .getPool()
                .getTemplateStatus();
    }

    private void publish(String id, String commandLine) {
        api.broker.apply(new CreateResource(
                new ResourceId(id),
                ResourceKind.APPLICATION,
                new ResourceSettings("", ResourceState.ENABLED, "", List.of(TemplatePool.ID), commandLine)));
    }

    /** Has a launch fail on the agent's host, and returns the cause in the session, which the agent was told too. */
    private LaunchFailureCause fail(FakeAgent agent, String resource, int exitCode) {
        Assignment assignment = api.sessions()
                .assignSession(AssignSessionRequest.newBuilder()
                        .setUser("alice")
                        .setResource("resources/" + resource)
                        .build())
                .getAssignment();
        epoch++;
        agent.say(FakeAgent.redeem(epoch, assignment, "arrival-" + epoch));
        LaunchFailureCause told = agent.last(MessageCase.REDEEM_RESULT)
                .getRedeemResult()
                .getLaunch()
                .getFailureCause();
        InventoryEntry.Builder entry =
                FakeAgent.entry("10", assignment.getSession(), InventoryEntry.State.STATE_ACTIVE).toBuilder();
        entry.setOpenResources(OpenResources.getDefaultInstance());
        entry.getFailedLaunchBuilder()
                .setFence(assignment.getFence())
                .setResource("resources/" + resource)
                .setExitCode(exitCode);
        agent.say(FakeAgent.inventory(++epoch, entry.build()));
        var failure = api.sessions()
                .getSession(GetSessionRequest.newBuilder()
                        .setName(assignment.getSession())
                        .build())
                .getSession()
                .getLaunchFailure();
        assertThat(failure.getFence()).isEqualTo(assignment.getFence());
        // The session helper tells a missing program by the exit code.
        boolean isLeftToHelper = told == LAUNCH_FAILURE_CAUSE_UNSPECIFIED && exitCode == 127;
        assertThat(failure.getCause()).isEqualTo(isLeftToHelper ? LAUNCH_FAILURE_CAUSE_NOT_INSTALLED : told);
        return failure.getCause();
    }
}
