package io.usher.node.api;

import static io.usher.node.api.FakeAgent.entry;
import static io.usher.node.api.FakeAgent.inventory;
import static io.usher.node.api.FakeAgent.redeem;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.MethodDescriptor;
import io.usher.core.command.AddHost;
import io.usher.core.command.AdvanceRotation;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.MarkHostLost;
import io.usher.core.command.ProposeAuthorities;
import io.usher.core.command.RegisterBroker;
import io.usher.core.command.RegisterGateway;
import io.usher.core.model.authority.NewAuthorities;
import io.usher.core.model.authority.RotationPhase;
import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.gateway.GatewayProfile;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.host.HostPolicy;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.Machine;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.core.state.digest.StateDigest;
import io.usher.node.pki.Authority;
import io.usher.node.pki.CertificateRequest;
import io.usher.node.replication.Deadline;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReplicationException.Meaning;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.ConnectRequest.InventoryEntry.State;
import io.usher.proto.v1.CreateJoinTokenResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Every change can be tried without effect: it is answered as it is when it is meant, and nothing is written. */
class ValidateOnlyTest {

    private static final Set<String> READING = Set.of("Get", "List", "Watch", "Describe", "Explain");

    /** Calls that do more than read, and why they cannot be tried. */
    private static final Map<String, String> EXCEPTIONS = Map.ofEntries(
            Map.entry("AssignSession", "WhatIfService tells more of it: who would be sent where"),
            Map.entry("StreamAssignments", "it carries calls of AssignSession"),
            Map.entry("Connect", "agents report what is so"),
            Map.entry("AddBroker", "it is sent the log first, for minutes; ListWaitingBrokers tells who can be added"),
            Map.entry("PromoteBroker", "whether the lead can be handed over shows when it is"),
            Map.entry("Enroll", "a token is used up by it, and the newcomer has no other call to make"),
            Map.entry("RenewCertificate", "it changes no setting"),
            Map.entry("RevokeLogin", "it ends only the caller's own login"),
            Map.entry("FollowRotation", "it reports what is so"),
            Map.entry("SaveBackup", "it changes nothing"),
            Map.entry("StartBackups", "it changes no setting"),
            Map.entry("Forecast", "it changes nothing"),
            Map.entry("ForecastWeek", "it changes nothing"),
            Map.entry("Replay", "it changes nothing"),
            Map.entry("CreateSignIn", "it changes no setting, and is over after a day"),
            Map.entry("CreateAcmeChallenge", "it changes no setting, and is over after two minutes"),
            Map.entry("SyncGatewayConfig", "it changes no setting"),
            Map.entry("RegisterGateway", "it changes no setting"),
            Map.entry("DeleteAcmeChallenge", "it cannot be refused"),
            Map.entry("CreateChallenge", "it changes no setting"),
            Map.entry("VerifySecondFactor", "a trial would be a guess that is not counted"),
            Map.entry("EnrollSecondFactor", "it answers a challenge that works once"),
            Map.entry("BeginSignInAttempt", "a trial would be an attempt that is not counted"),
            Map.entry("FinishSignInAttempt", "it reports what is so"),
            Map.entry("ConfirmSignIn", "it reports what is so"),
            Map.entry("RedeemSignInLink", "the link works once"),
            Map.entry("DeleteSignIn", "it cannot be refused"),
            Map.entry("CheckApplication", "it changes nothing"),
            Map.entry("CheckPassword", "it changes nothing in the site"),
            Map.entry("EndOwnSession", "it changes no setting; staff try it with RequestActions"),
            Map.entry("CheckHost", "it changes nothing"),
            Map.entry("TestSiteConfig", "it changes nothing"),
            Map.entry("CheckTemplate", "it changes nothing"),
            Map.entry("ReportHostIdentity", "it reports what is so"),
            Map.entry("ReportLogon", "it reports what has happened already"),
            Map.entry("StartShadow", "it changes nothing, and is only put on record"),
            Map.entry("PrepareLogon", "it changes nothing, and is only put on record"));

    private final Map<String, MethodDescriptor<Message, Message>> methods = TextCalls.METHODS;
    private final Set<String> tried = new TreeSet<>();
    private final ApiFixture api = new ApiFixture().furnish();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void everyChangeHasTheFieldOrAReasonWhyNot() {
        Set<String> without = new TreeSet<>(methods.keySet());
        without.removeIf(method -> READING.stream().anyMatch(method::startsWith));
        without.removeAll(withField());

        assertThat(without).isEqualTo(new TreeSet<>(EXCEPTIONS.keySet()));
    }

    @Test
    void answersAsIfItWereDoneAndWritesNothing() {
        changeTheSite();
        changeTheCatalogue();
        changeHosts();
        changeSessions();
        changeTheRest();
        changeJoiningBrokers();

        assertThat(tried).as("every request with the field is tried here").isEqualTo(withField());
    }

    private void changeTheSite() {
        api.broker.apply(new RegisterBroker(new BrokerId("b1"), "b1:7400", "", "1"));
        attempt("UpgradeSite", "");
        attempt("RemoveBroker", "name: 'brokers/b3'");
        change("UpdateSite", "site { display_name: 'Test' }");
        change("UpdateBroker", "broker { name: 'brokers/b1' priority: 5 }");
        change("GrantRole", "role: ROLE_OPERATOR identity: 'cn:bob'");
        change("RevokeRole", "role: ROLE_OPERATOR identity: 'cn:bob'");
    }

    private void changeTheCatalogue() {
        change("CreatePool", "pool_id: 'lab' pool { description: 'first' }");
        Message updated = change("UpdatePool", "pool { name: 'pools/lab' description: 'second' }");
        change("RevertChange", "position: '" + etag(updated, "pool") + "'");
        change("DeletePool", "name: 'pools/lab'");
        change("CreateFolder", "folder_id: 'writing' folder { display_name: 'first' }");
        change("UpdateFolder", "folder { name: 'folders/writing' display_name: 'second' }");
        change("DeleteFolder", "name: 'folders/writing'");
        change("CreateResource", "resource_id: 'room' resource { kind: KIND_DESKTOP pools: 'pools/office' }");
        change("UpdateResource", "resource { name: 'resources/room' display_name: 'second' }");
        change("DeleteResource", "name: 'resources/room'");
        String steps = " steps { action: ACTION_DRAIN } ";
        change(
                "CreateSchedule",
                "schedule_id: 'night' schedule { pool: 'pools/office' recurrence: '0 2 * * *'" + steps + "}");
        change("UpdateSchedule", "schedule { name: 'schedules/night' recurrence: '0 3 * * *' }");
        change("DeleteSchedule", "name: 'schedules/night'");
    }

    private void changeHosts() {
        change("UpdateHost", "host { name: 'hosts/h1' max_sessions: 1 }");
        change("ControlHostLogons", "name: 'hosts/h1' logon_control: LOGON_CONTROL_DRAIN");
        change("ControlPoolLogons", "name: 'pools/office' logon_control: LOGON_CONTROL_ENABLED");
        change("CreateBinding", "binding { host: 'hosts/h1' pool: 'pools/office' user: 'alice' }");
        attempt("EndJobs", "name: 'hosts/h1' user: 'alice'");
        change("DeleteBinding", "name: 'bindings/h1'");
    }

    private void changeTheRest() {
        change("ResumePool", "name: 'pools/office'");
        change("UpdateSecuritySettings", "security_settings { strict: true }");
        change("UpdateBranding", "branding { title: 'Example' }");
        change("UpdateSiteConfig", "changes { key: 'windows.domain' values: 'CORP' }");
        change("InstallPortalCertificate", "files { content: '" + SampleCertificate.escapedPem() + "' }");
        api.broker.apply(
                new RegisterGateway(new GatewayId("gw1"), new GatewayProfile("1", "", List.of(), List.of()), true));
        change("SetSharedAddress", "shared_address { load_balancer: 'desk.example.net' }");
        change("RemoveSharedAddress", "");
        change("RemoveGateway", "name: 'gateways/gw1'");
        change("AddHost", "host_id: 'win7' host { pool: 'pools/office' agentless_address: 'win7:3389' }");
        change("TrustHost", "name: 'hosts/win7' identity { nla: true }");
        change("CreatePool", "pool_id: 'spare'");
        change("MoveHost", "name: 'hosts/win7' pool: 'pools/spare'");
        changePower();
        change("SetNotificationRule", "rule { name: 'notificationRules/lost' measure: MEASURE_LOST_HOSTS }");
        change("DeleteNotificationRule", "name: 'notificationRules/lost'");
        change("ChangeSettings", "changes { create_pool { pool_id: 'kiosk' pool { description: 'first' } } }");
    }

    private void changePower() {
        for (String verb : List.of("start", "stop", "reset")) {
            HostSettings settings = new HostSettings(
                    HostPolicy.INHERITED, LogonControl.ENABLED, "", List.of(), List.of(), Optional.of(verb + ":3389"));
            api.broker.apply(new AddHost(
                    new HostId(verb),
                    new PoolId("spare"),
                    settings.withMachine(Optional.of(new Machine("kvm:" + verb)))));
        }
        change("StartHost", "name: 'hosts/start'");
        change("StopHost", "name: 'hosts/stop'");
        change("ResetHost", "name: 'hosts/reset'");
    }

    private void changeJoiningBrokers() {
        Message created = change(
                "CreateJoinToken", "join_token { purpose: PURPOSE_BROKER } secret_sha256: '" + "x".repeat(32) + "'");
        change(
                "RevokeJoinToken",
                "name: '" + ((CreateJoinTokenResponse) created).getJoinToken().getName() + "'");
        changeCredentials();
        change("RevokeCertificates", "purpose: PURPOSE_HOST id: 'h1'");
        // A trial goes by the real clock.
        api.broker.elapse(
                Duration.ofMillis(System.currentTimeMillis() - api.broker.now().epochMillis()));
        api.broker.apply(new CreateSignIn(
                "a".repeat(64),
                new SignInClaims(new UserName("anna"), List.of(), SignInMethod.DIRECTORY, "", List.of(), List.of())));
        change("UnlockSignIn", "user: 'anna'");
        change("SignOutUser", "user: 'anna'");
        change("ResetSecondFactors", "user: 'anna' link_secret: '" + "a".repeat(43) + "'");
        change("StartRotation", "force: true");
        NewAuthorities next = new NewAuthorities("a".repeat(64), "b".repeat(64));
        api.broker.apply(new ProposeAuthorities(next));
        api.broker.apply(new AdvanceRotation(next, RotationPhase.TRUST));
        api.broker.apply(new AdvanceRotation(next, RotationPhase.BROKERS));
        change("SkipRenewals", "");
        change("SetLogTime", "");
    }

    /** A dry run returns no certificate, so the responses differ. */
    private void changeCredentials() {
        String key =
                " certificate_request: '" + TextFormat.escapeBytes(CertificateRequest.of(Authority.newKeys())) + "'";
        String create = "credential_id: 'siem' role: ROLE_REPORTER" + key;
        assertThat(attempt("CreateCredential", create).toString()).doesNotContain("CERTIFICATE");
        assertThat(ask("CreateCredential", create).toString()).contains("CERTIFICATE");
        assertThat(attempt("RotateCredential", "name: 'credentials/siem'" + key).toString())
                .doesNotContain("CERTIFICATE");
        change("RevokeCredential", "name: 'credentials/siem'");
    }

    private void changeSessions() {
        FakeAgent agent = new FakeAgent(api);
        agent.register("h1");
        HostIncarnation life = agent.incarnation();
        Assignment alice = assign("alice", "").getAssignment();
        agent.say(redeem(1, alice, "arrival"));
        agent.say(inventory(2, entry("alice", alice.getSession(), State.STATE_ACTIVE)));

        change(
                "CancelQueueEntry",
                "name: '"
                        + assign("bob", "max_wait { seconds: 60 }")
                                .getQueueEntry()
                                .getName() + "'");
        change("RequestActions", "kind: KIND_MESSAGE pool: 'pools/office' text: 'hello'");
        change("DisconnectSession", "name: '" + alice.getSession() + "'");
        change("EndSession", "name: '" + alice.getSession() + "'");
        api.broker.apply(new MarkHostLost(new HostId("h1"), life, Duration.ofMinutes(1)));
        change("DeleteHost", "name: 'hosts/h1'");
    }

    @Test
    void refusesWhatWouldBeRefused() {
        String stale = "pool { name: 'pools/office' description: 'x' etag: '1-7' }";
        for (String request : List.of(stale, "pool { name: 'pools/none' description: 'x' }", "pool { name: '?' }")) {
            Errors meant = Errors.of(() -> ask("UpdatePool", request));
            Errors tried = Errors.of(() -> ask("UpdatePool", request + " validate_only: true"));

            assertThat(tried).isEqualTo(meant);
        }
    }

    @Test
    void aTrialWithoutAPrimaryIsNoRead() {
        api.broker.fail(Meaning.NO_PRIMARY);

        Errors tried = Errors.of(() -> ask("CreatePool", "pool_id: 'lab' validate_only: true"));

        assertThat(tried.reason()).isEqualTo("NO_PRIMARY");
        assertThat(tried.metadata()).containsEntry("detail", "only the primary can evaluate a change");
    }

    @Test
    void leavesTheRequestIdToTheRealRequest() {
        String request = "pool_id: 'lab' request_id: 'r1'";
        ask("CreatePool", request + " validate_only: true");
        Message made = ask("CreatePool", request);

        assertThat(etag(ask("CreatePool", request + " validate_only: true"), "pool"))
                .as("a retry is told the first answer, and so is who asks what a retry would be told")
                .isEqualTo(etag(made, "pool"));
        assertThat(Errors.of(() -> ask("DeletePool", "name: 'pools/lab' request_id: 'r1' validate_only: true"))
                        .reason())
                .isEqualTo("REQUEST_ID_REUSED");
    }

    private AssignSessionResponse assign(String user, String timeout) {
        return (AssignSessionResponse)
                ask("AssignSession", "user: '" + user + "' resource: 'resources/desk' " + timeout);
    }

    /** Tries a change, then makes it: the answer has to be the same but for what the log gives. */
    private Message change(String method, String request) {
        Message foretold = attempt(method, request);
        String before = state();
        Message done = ask(method, request);
        assertThat(state()).as(method + " changes something when it is meant").isNotEqualTo(before);
        assertThat(steady(foretold)).as(method).isEqualTo(steady(done));
        return done;
    }

    private Message attempt(String method, String request) {
        tried.add(method);
        String before = state();
        Message foretold = ask(method, request + " validate_only: true");
        assertThat(state()).as("after " + method).isEqualTo(before);
        return foretold;
    }

    /** Where the log ends, and the digest of everything that is replicated: audit and answers for retries, too. */
    private String state() {
        return api.broker
                .read(
                        Freshness.LINEARIZABLE,
                        Deadline.after(Duration.ofSeconds(5)),
                        view -> view.applied() + " " + StateDigest.of(view.image()))
                .toCompletableFuture()
                .join()
                .value();
    }

    private Message ask(String name, String request) {
        return new TextCalls(api.channel).ask(name, request);
    }

    private static String etag(Message response, String object) {
        Message found =
                (Message) response.getField(response.getDescriptorForType().findFieldByName(object));
        return (String) found.getField(found.getDescriptorForType().findFieldByName("etag"));
    }

    /** Without what the log gives: places, revisions and times. */
    private static String steady(Message response) {
        FieldDescriptor header = response.getDescriptorForType().findFieldByName("header");
        return response.toBuilder()
                .clearField(header)
                .build()
                .toString()
                .replaceAll("\\d+-\\d+", "(position)")
                .replaceAll("(revision|seconds|nanos): \\d+\\s*", "");
    }

    private Set<String> withField() {
        return methods.entrySet().stream()
                .filter(method -> TextCalls.prototype(method.getValue())
                                .getDescriptorForType()
                                .findFieldByName("validate_only")
                        != null)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
