package io.usher.node.command;

import static io.usher.node.command.CommandsWithoutVerb.REGISTERED;
import static io.usher.node.command.CommandsWithoutVerb.WITHOUT_VERB;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Durations;
import io.usher.client.SiteClient;
import io.usher.core.command.AddHost;
import io.usher.core.command.AssignSession;
import io.usher.core.command.ChangeSettings;
import io.usher.core.command.Command;
import io.usher.core.command.ControlHostLogons;
import io.usher.core.command.ControlHostPower;
import io.usher.core.command.ControlPoolLogons;
import io.usher.core.command.CreateBinding;
import io.usher.core.command.CreateCredential;
import io.usher.core.command.CreateFolder;
import io.usher.core.command.CreateJoinToken;
import io.usher.core.command.CreatePool;
import io.usher.core.command.CreateResource;
import io.usher.core.command.CreateSchedule;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.DeleteBinding;
import io.usher.core.command.DeleteFolder;
import io.usher.core.command.DeleteNotificationRule;
import io.usher.core.command.DeletePool;
import io.usher.core.command.DeleteResource;
import io.usher.core.command.DeleteSchedule;
import io.usher.core.command.DisconnectSession;
import io.usher.core.command.EndJobs;
import io.usher.core.command.EndSession;
import io.usher.core.command.FoundSite;
import io.usher.core.command.GrantRole;
import io.usher.core.command.LeaveQueue;
import io.usher.core.command.MoveHost;
import io.usher.core.command.RaiseFeatureLevel;
import io.usher.core.command.RecordHostIdentity;
import io.usher.core.command.RegisterBroker;
import io.usher.core.command.RemoveGateway;
import io.usher.core.command.RemoveHost;
import io.usher.core.command.RequestActions;
import io.usher.core.command.ResetSecondFactors;
import io.usher.core.command.ResumePool;
import io.usher.core.command.RevokeCertificates;
import io.usher.core.command.RevokeCredential;
import io.usher.core.command.RevokeJoinToken;
import io.usher.core.command.RevokeRole;
import io.usher.core.command.RotateCredential;
import io.usher.core.command.SetLogTime;
import io.usher.core.command.SetNotificationRule;
import io.usher.core.command.SetSharedAddress;
import io.usher.core.command.SignOutUser;
import io.usher.core.command.SkipRenewals;
import io.usher.core.command.StartRotation;
import io.usher.core.command.UnlockSignIn;
import io.usher.core.command.UpdateBranding;
import io.usher.core.command.UpdateBroker;
import io.usher.core.command.UpdateFolder;
import io.usher.core.command.UpdateHost;
import io.usher.core.command.UpdatePool;
import io.usher.core.command.UpdateResource;
import io.usher.core.command.UpdateSchedule;
import io.usher.core.command.UpdateSecuritySettings;
import io.usher.core.command.UpdateSite;
import io.usher.core.command.UpdateSiteConfig;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.pool.PoolSettings;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.session.SessionId;
import io.usher.core.state.BrokerView;
import io.usher.node.api.ActionGrpc;
import io.usher.node.api.BindingGrpc;
import io.usher.node.api.FakeControl;
import io.usher.node.api.FolderGrpc;
import io.usher.node.api.HostGrpc;
import io.usher.node.api.NotificationGrpc;
import io.usher.node.api.PoolGrpc;
import io.usher.node.api.QueueGrpc;
import io.usher.node.api.ResourceGrpc;
import io.usher.node.api.RoleGrpc;
import io.usher.node.api.SampleAuthority;
import io.usher.node.api.SampleCluster;
import io.usher.node.api.SampleConfig;
import io.usher.node.api.SampleSignIns;
import io.usher.node.api.ScheduleGrpc;
import io.usher.node.api.SessionGrpc;
import io.usher.node.api.SettingsGrpc;
import io.usher.node.api.SiteGrpc;
import io.usher.node.api.access.Authorization;
import io.usher.node.api.agent.HostHealthGrpc;
import io.usher.node.api.call.ApiSettings;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Headers;
import io.usher.node.api.call.Tickets;
import io.usher.node.api.gateway.GatewayGrpc;
import io.usher.node.api.membership.BrokerAddition;
import io.usher.node.api.membership.BrokerGrpc;
import io.usher.node.api.membership.PrimaryCalls;
import io.usher.node.api.membership.SiteUpgrade;
import io.usher.node.api.membership.SupportedLevels;
import io.usher.node.api.security.HostIdentityGrpc;
import io.usher.node.api.server.ApiServer;
import io.usher.node.api.server.ApiServerSettings;
import io.usher.node.api.server.Health;
import io.usher.node.api.watch.AssignmentWatches;
import io.usher.node.api.watch.WatchStreams;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedLimits;
import io.usher.node.primary.JoiningBrokers;
import io.usher.node.replication.Committed;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.LocalReplicatedBroker;
import io.usher.node.replication.ReadResult;
import io.usher.node.replication.ReplicatedBroker;
import io.usher.node.replication.Submission;
import io.usher.node.replication.codec.CommandCodec;
import io.usher.node.replication.codec.Proposal;
import io.usher.node.ticket.BrokerKey;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.SessionServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No command of the core is out of reach: each has a place in the log, and a verb or a reason why it has none. */
class CommandCompletenessTest {

    private final List<Command> submitted = new CopyOnWriteArrayList<>();
    private final EventFeed feed = new EventFeed(FeedLimits.DEFAULTS, Runnable::run);
    private final LocalReplicatedBroker broker = new LocalReplicatedBroker(feed);
    private Optional<ApiServer> server = Optional.empty();

    @BeforeEach
    void aSiteBehindTheRealApi() throws IOException {
        broker.apply(new FoundSite(new SiteId("test"), "", SiteSettings.DEFAULTS));
        Calls calls = new Calls(
                new Recorder(),
                new Headers(new BrokerId("b1"), () -> 1),
                ApiSettings.DEFAULTS.withPowerDrivers(SamplePower.DRIVERS));
        WatchStreams watches = new WatchStreams(calls, feed, Runnable::run);
        Tickets tickets = new Tickets(BrokerKey.ephemeral(), Runnable::run);
        FakeControl control = new FakeControl(broker);
        server = Optional.of(ApiServer.start(
                new ApiServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), 1 << 20),
                new Health(),
                new Authorization(() -> RoleTable.EMPTY, List.of()),
                List.of(
                        new SiteGrpc(
                                calls,
                                new SiteUpgrade(
                                        new PrimaryCalls(control, FakeControl.NOBODY),
                                        new SupportedLevels(new BrokerId("b1"), "0.2.0", control),
                                        FakeControl::savedBackup)),
                        new RoleGrpc(calls),
                        SampleCluster.service(calls, control),
                        SampleAuthority.service(calls),
                        SampleAuthority.rotation(calls),
                        SampleAuthority.sharedAddress(calls),
                        SampleSignIns.service(calls),
                        SampleSignIns.attempts(calls, control),
                        SampleSignIns.secondFactors(calls),
                        new BrokerGrpc(
                                calls,
                                watches,
                                new PrimaryCalls(control, FakeControl.NOBODY),
                                new BrokerAddition(control, new JoiningBrokers()),
                                control),
                        new PoolGrpc(calls),
                        new ScheduleGrpc(calls),
                        new NotificationGrpc(calls),
                        new ResourceGrpc(calls),
                        new FolderGrpc(calls),
                        new GatewayGrpc(calls),
                        SampleConfig.service(calls, broker),
                        new SettingsGrpc(
                                calls, SampleConfig.service(calls, broker).updates()),
                        new HostGrpc(calls, watches),
                        new HostHealthGrpc(calls, List::of),
                        new HostIdentityGrpc(calls),
                        new SessionGrpc(calls, tickets, watches),
                        new ActionGrpc(calls),
                        new BindingGrpc(calls),
                        new QueueGrpc(calls, new AssignmentWatches(calls, tickets)))));
    }

    @AfterEach
    void close() {
        server.ifPresent(ApiServer::close);
    }

    @Test
    void everyCommandHasAVerbOrAReason(@TempDir Path folder) {
        send("site update --display-name Test", UpdateSite.class);
        send("site upgrade --yes", RaiseFeatureLevel.class);
        send("security update --host-account-roles --yes", UpdateSecuritySettings.class);
        send("branding update --title Example", UpdateBranding.class);
        send("role grant operator cn:alice", GrantRole.class);
        send("role revoke operator cn:alice --yes", RevokeRole.class);
        send("pool create office", CreatePool.class);
        send("pool update office --method round-robin", UpdatePool.class);
        send("resource create desk --kind desktop --pool office", CreateResource.class);
        send("resource update desk --display-name Desk", UpdateResource.class);
        send("folder create writing", CreateFolder.class);
        broker.apply(new RegisterBroker(new BrokerId("b1"), "b1:7400", "", "1"));
        send("broker update b1 --priority 5", UpdateBroker.class);
        send("folder update writing --display-name Writing", UpdateFolder.class);
        send("folder delete writing --yes", DeleteFolder.class);
        broker.apply(REGISTERED);
        send("host update h1 --weight 5", UpdateHost.class);
        send("host add win7:3389 --pool office --agentless", AddHost.class);
        send("host trust win7 --certificate " + "ab".repeat(32), RecordHostIdentity.class);
        send("binding create h1 --pool office --user anna", CreateBinding.class);
        send("binding delete h1 --yes", DeleteBinding.class);
        send("host drain h1 --until-restart", ControlHostLogons.class);
        send("pool enable office", ControlPoolLogons.class);
        send("assign --user anna desk --prelaunch", AssignSession.class);
        send("session disconnect " + onlySession(), DisconnectSession.class);
        send("session message --pool office --text hello", RequestActions.class);
        send("session end " + onlySession() + " --yes", EndSession.class);
        send("queue cancel " + newQueueEntry() + " --yes", LeaveQueue.class);
        send("schedule create night --pool office --at 2100-01-01T00:00:00Z --step 0s=drain", CreateSchedule.class);
        send("schedule update night --step -5m=message:closing --step 0s=drain", UpdateSchedule.class);
        send("schedule delete night --yes", DeleteSchedule.class);
        broker.apply(new RaiseFeatureLevel(FeatureLevel.highest()));
        send("notification set lost --when lost-hosts", SetNotificationRule.class);
        send("notification delete lost --yes", DeleteNotificationRule.class);
        send("site set-address --load-balancer desk.example.net", SetSharedAddress.class);
        send("site config set windows.domain=CORP --skip-test", UpdateSiteConfig.class);
        send("gateway remove gw1 --yes", RemoveGateway.class);
        sendForCertificates(folder);
        send("console --url https://portal", CreateSignIn.class);
        send("sign-out anna --yes", SignOutUser.class);
        send("sign-in unlock anna", UnlockSignIn.class);
        send("second-factor reset anna --url https://portal --yes", ResetSecondFactors.class);
        send("token revoke " + onlyToken() + " --yes", RevokeJoinToken.class);
        send("ca rotate --force --yes --wait 1ms", StartRotation.class);
        send("ca rotate --skip-waiting --yes", SkipRenewals.class);
        send("apply -f src/test/resources/io/usher/node/command/one-folder.yaml", ChangeSettings.class);
        sendForMachines();
        send("cluster set-time --yes", SetLogTime.class);
        send("resource delete desk --yes", DeleteResource.class);
        send("pool delete office --yes", DeletePool.class);

        Stream<Class<?>> reached = Stream.concat(submitted.stream(), WITHOUT_VERB.keySet().stream())
                .map(Object::getClass);
        assertThat(reached).containsExactlyInAnyOrder(Command.class.getPermittedSubclasses());
    }

    @Test
    void everyCommandThatPeopleDoNotSendCanStandInTheLog() {
        assertThat(WITHOUT_VERB)
                .allSatisfy((command, sender) -> assertThat(throughTheLog(command))
                        .as("as sent by %s", sender)
                        .isEqualTo(command));
    }

    private void sendForMachines() {
        send("host start h1", ControlHostPower.class);
        send("pool resume office", ResumePool.class);
        send("host end-jobs h9 --user alice --yes", EndJobs.class);
        send("host move h1 --pool office --yes", MoveHost.class);
        send("host remove h1 --yes", RemoveHost.class);
    }

    private void sendForCertificates(Path folder) {
        send("token create broker", CreateJoinToken.class);
        send("certificate revoke host h1 --yes", RevokeCertificates.class);
        send("credential create siem --role reporter --out " + folder.resolve("first"), CreateCredential.class);
        send("credential rotate siem --out " + folder.resolve("next"), RotateCredential.class);
        send("credential revoke siem --yes", RevokeCredential.class);
    }

    /** Whatever the answer is, the verb has to come to exactly this command, and the command through the log. */
    private void send(String line, Class<? extends Command> expected) {
        int before = submitted.size();
        Run run = Run.in(
                Map.of("USHER_SERVER", "localhost:" + server.orElseThrow().port()), line.split(" "));
        assertThat(submitted.subList(before, submitted.size()))
                .as(line + ": " + run.err())
                .singleElement()
                .isInstanceOf(expected)
                .satisfies(command -> assertThat(throughTheLog(command)).isEqualTo(command));
    }

    private String newQueueEntry() {
        int before = submitted.size();
        broker.apply(new CreatePool(new PoolId("empty"), "", PoolSettings.DEFAULTS));
        send("resource create full --pool empty", CreateResource.class);
        var request = AssignSessionRequest.newBuilder()
                .setUser("bert")
                .setResource("resources/full")
                .setMaxWait(Durations.fromMinutes(1))
                .build();
        try (SiteClient client =
                SiteClient.to("localhost:" + server.orElseThrow().port()).build()) {
            String entry = client.call(SessionServiceGrpc.getAssignSessionMethod(), request)
                    .getQueueEntry()
                    .getName();
            submitted.subList(before, submitted.size()).clear();
            return entry;
        }
    }

    private SessionId onlySession() {
        Deadline soon = Deadline.after(Duration.ofSeconds(5));
        return broker.read(
                        Freshness.STALE,
                        soon,
                        view -> view.sessions().iterator().next().id())
                .toCompletableFuture()
                .join()
                .value();
    }

    private String onlyToken() {
        return broker.read(
                        Freshness.STALE,
                        Deadline.after(Duration.ofSeconds(5)),
                        view -> view.security().joinTokens().iterator().next().id())
                .toCompletableFuture()
                .join()
                .value()
                .toString();
    }

    private static Command throughTheLog(Command command) {
        return CommandCodec.decode(CommandCodec.encode(new Proposal(Optional.empty(), command)))
                .command();
    }

    /** Remembers what is submitted. */
    private final class Recorder implements ReplicatedBroker {

        @Override
        public CompletionStage<Committed> submit(Submission submission) {
            submitted.add(submission.command());
            return broker.submit(submission);
        }

        @Override
        public SecondFactorPolicy secondFactorPolicy() {
            return broker.secondFactorPolicy();
        }

        @Override
        public NameForm names() {
            return broker.names();
        }

        @Override
        public <T> CompletionStage<ReadResult<T>> read(
                Freshness freshness, Deadline deadline, Function<BrokerView, T> query) {
            return broker.read(freshness, deadline, query);
        }
    }
}
