package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status.Code;
import io.usher.core.command.ControlHostLogons;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.Role;
import io.usher.node.api.access.ClientScope;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Identity;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.CancelQueueEntryRequest;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.DeleteHostRequest;
import io.usher.proto.v1.GetCallerRequest;
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.GrantRoleRequest;
import io.usher.proto.v1.ListRoleGrantsRequest;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.ListUserResourcesRequest;
import io.usher.proto.v1.RevokeRoleRequest;
import io.usher.proto.v1.RoleGrant;
import io.usher.proto.v1.UpdateHostRequest;
import io.usher.proto.v1.WatchAssignmentRequest;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whoever may make a call may not make it about everybody: a client asks for itself, an agent speaks for its host. */
class OwnAffairsTest {

    private final ApiFixture api = new ApiFixture();

    @BeforeEach
    void furnish() {
        api.furnish();
    }

    @AfterEach
    void close() {
        api.close();
    }

    private static Caller somebody(String name, Role role, String... groups) {
        Identity identity = new Identity(List.of("cn:" + name), name, List.of(name), List.of(groups));
        return new Caller(identity, Set.of(role), "10.1.2.3");
    }

    @Test
    void aClientAsksForItsOwnUserAlone() {
        api.actAs(somebody("Alice", Role.CLIENT));

        assertThat(assign("alice").getAssignment().getSession()).isNotEmpty();
        Errors denied = Errors.of(() -> assign("bob"));
        assertThat(denied.code()).isEqualTo(Code.PERMISSION_DENIED);
        assertThat(denied.message())
                .isEqualTo("acting for user bob needs one of these roles: admin or gateway; found cn:Alice with role"
                        + " client: a client can act only for its own user, Alice; ask an administrator of the site"
                        + " [PERMISSION_DENIED]");
        assertThat(Errors.of(() -> api.resources()
                                .listUserResources(ListUserResourcesRequest.newBuilder()
                                        .setUser("bob")
                                        .build()))
                        .code())
                .isEqualTo(Code.PERMISSION_DENIED);
    }

    @Test
    void aGatewayAsksForAnybody() {
        api.actAs(somebody("portal", Role.GATEWAY));

        assertThat(assign("alice").getAssignment().getSession()).isNotEmpty();
        assertThat(assign("bob").getAssignment().getSession()).isNotEmpty();
    }

    @Test
    void aGatewaySeesTheSessionsOfAUserWhomItNamesAndNotEverybodys() {
        api.actAs(somebody("portal", Role.GATEWAY));
        assign("alice");

        assertThat(api.sessions()
                        .listSessions(ListSessionsRequest.newBuilder()
                                .setUser("alice")
                                .build())
                        .getSessionsList())
                .hasSize(1);
        Errors denied = Errors.of(() -> api.sessions().listSessions(ListSessionsRequest.getDefaultInstance()));
        assertThat(denied.code()).isEqualTo(Code.PERMISSION_DENIED);
        assertThat(denied.message()).contains("listing the sessions of all users", "a gateway must specify the user");
    }

    @Test
    void operatorsAndAuditorsSeeWhatAnybodyMayHaveAndGetNothingForThem() {
        for (Role reader : List.of(Role.OPERATOR, Role.AUDITOR)) {
            api.actAs(somebody("olivia", reader));

            assertThat(api.resources()
                            .listUserResources(ListUserResourcesRequest.newBuilder()
                                    .setUser("bob")
                                    .setShowHidden(true)
                                    .build())
                            .getResourcesList())
                    .isNotEmpty();
            assertThat(Errors.of(() -> assign("bob")).code()).isEqualTo(Code.PERMISSION_DENIED);
        }
    }

    @Test
    void aClientIsAMemberOfTheGroupsThatItsCertificateNamesAndNoOther() {
        api.actAs(somebody("alice", Role.CLIENT, "staff"));

        Errors denied = Errors.of(() -> api.sessions()
                .assignSession(request("alice").toBuilder().addGroups("chiefs").build()));
        assertThat(denied.code()).isEqualTo(Code.PERMISSION_DENIED);
        assertThat(denied.message()).contains("asking as a member of chiefs");
        assertThat(ClientScopeOf.groups(somebody("alice", Role.CLIENT, "staff"), request("alice")))
                .containsExactly("staff");
        assertThat(ClientScopeOf.groups(
                        somebody("portal", Role.GATEWAY),
                        request("alice").toBuilder().addGroups("chiefs").build()))
                .containsExactly("chiefs");
    }

    @Test
    void aClientCannotTurnAPartOfItsGroupsNameIntoADomain() {
        Caller alice = somebody("alice", Role.CLIENT, "IT@Home-Office");
        api.actAs(alice);

        assertThat(Errors.of(() -> assign("alice@home-office")).message())
                .contains("a client can act only for its own user");
        assertThat(ClientScopeOf.groups(alice, request("alice"))).containsExactly("IT@Home-Office");
    }

    @Test
    void aClientCannotSayThatItComesFromElsewhere() {
        AssignSessionRequest lying = request("alice").toBuilder()
                .setClientAddress("10.9.9.9")
                .setGateway("main")
                .build();

        AssignSessionRequest taken = ClientScopeOf.request(somebody("alice", Role.CLIENT), lying);

        assertThat(taken.getClientAddress()).isEmpty();
        assertThat(taken.getGateway()).isEmpty();
    }

    @Test
    void aClientWatchesAndGivesUpItsOwnPlaceAlone() {
        takeTheOnlySeat();
        String place = waiting("alice");

        api.actAs(somebody("bob", Role.CLIENT));
        assertThat(Errors.of(() -> cancel(place)).code()).isEqualTo(Code.PERMISSION_DENIED);
        assertThat(Errors.of(() -> api.queue()
                                .watchAssignment(WatchAssignmentRequest.newBuilder()
                                        .setName(place)
                                        .build())
                                .next())
                        .code())
                .isEqualTo(Code.PERMISSION_DENIED);
        api.actAs(somebody("alice", Role.CLIENT));
        cancel(place);
    }

    @Test
    void aClientCannotGiveUpAPlaceBeforeSomebodyHasIt() {
        takeTheOnlySeat();
        api.actAs(somebody("bob", Role.CLIENT));
        long revision = revision();

        // In the log behind Alice's request, the command would throw her out.
        Errors early = Errors.of(() -> cancel("queueEntries/q-" + (revision + 1) + "-0"));

        assertThat(early.reason()).isEqualTo("NOT_WAITING");
        assertThat(revision()).as("nothing was written").isEqualTo(revision);
    }

    @Test
    void aClientThatGivesUpItsPlaceTwiceByOneRequestIsToldTheSame() {
        takeTheOnlySeat();
        String place = waiting("alice");
        api.actAs(somebody("alice", Role.CLIENT));
        CancelQueueEntryRequest request = CancelQueueEntryRequest.newBuilder()
                .setName(place)
                .setRequestId("r1")
                .build();

        api.queue().cancelQueueEntry(request);

        assertThat(api.queue().cancelQueueEntry(request).hasHeader()).isTrue();
        assertThat(Errors.of(() -> cancel(place)).reason()).isEqualTo("NOT_WAITING");
    }

    @Test
    void anAgentSpeaksForTheHostThatItsCertificateNames() {
        api.actAs(somebody("h2", Role.AGENT));
        FakeAgent agent = new FakeAgent(api);
        agent.say(FakeAgent.registration("h1", "pools/office", "another"));

        Errors denied = Errors.of(agent.failure());
        assertThat(denied.code()).isEqualTo(Code.PERMISSION_DENIED);
        assertThat(denied.message()).contains("acting for host h1").contains("cn:h2 with role agent");
    }

    @Test
    void anAgentReadsItsOwnHostAlone() {
        api.actAs(somebody("h1", Role.AGENT));

        assertThat(get("h1").getName()).isEqualTo("hosts/h1");
        assertThat(Errors.of(() -> get("h2")).message()).contains("acting for host h2");
    }

    @Test
    void anAgentTakesItsOwnHostOutOfTheSiteUnlessThatWasShutOut() {
        api.actAs(somebody("h2", Role.AGENT));
        assertThat(Errors.of(() -> delete("h1")).message()).contains("acting for host h1");

        api.actAs(somebody("h1", Role.AGENT));
        assertThat(Errors.of(() -> delete("h1")).reason()).as("it runs").isEqualTo("HOST_IS_UP");
        api.broker.apply(new ControlHostLogons(new HostId("h1"), LogonControl.DISABLED, true));
        assertThat(Errors.of(() -> delete("h1")).message()).contains("the host is disabled");
    }

    private io.usher.proto.v1.Host get(String host) {
        return api.hosts()
                .getHost(GetHostRequest.newBuilder().setName("hosts/" + host).build())
                .getHost();
    }

    private void delete(String host) {
        api.hosts()
                .deleteHost(
                        DeleteHostRequest.newBuilder().setName("hosts/" + host).build());
    }

    @Test
    void aMachineGetsNoUsersUnderItsSecondNameThatItMayNotHaveUnderItsFirst() {
        api.pools()
                .createPool(CreatePoolRequest.newBuilder().setPoolId("finance").build());
        List<String> names = List.of("h1", "h1.example.com", "No host");
        Identity machine = new Identity(List.of("cn:h1"), "h1", names, List.of());
        api.actAs(new Caller(machine, Set.of(Role.AGENT), "10.1.2.3"));

        Errors elsewhere = Errors.of(added("h1.example.com", "finance").failure());
        assertThat(elsewhere.code()).isEqualTo(Code.PERMISSION_DENIED);
        assertThat(elsewhere.message())
                .contains("adding host h1.example.com to pool finance", "names host h1, which belongs to pool office");
        api.broker.apply(new ControlHostLogons(new HostId("h1"), LogonControl.DISABLED, true));
        assertThat(Errors.of(added("h1.example.com", "office").failure()).message())
                .contains("names host h1, which is disabled");

        assertThat(added("h1", "office").hasFailed()).as("it is known").isFalse();
        api.broker.apply(new ControlHostLogons(new HostId("h1"), LogonControl.ENABLED, true));
        assertThat(added("h1.example.com", "office").hasFailed()).isFalse();
    }

    private FakeAgent added(String host, String pool) {
        FakeAgent agent = new FakeAgent(api);
        agent.say(FakeAgent.registration(host, "pools/" + pool, "another"));
        return agent;
    }

    @Test
    void tellsWhomItTakesTheCallerForAndKeepsTheTable() {
        assertThat(api.roles()
                        .getCaller(GetCallerRequest.getDefaultInstance())
                        .getCaller()
                        .getIdentity())
                .isEqualTo("local:administrator");
        RoleGrant grant = grant("cn:alice", io.usher.proto.v1.Role.ROLE_ADMIN);
        grant("cn:bob", io.usher.proto.v1.Role.ROLE_ADMIN);

        assertThat(api.roles()
                        .listRoleGrants(ListRoleGrantsRequest.getDefaultInstance())
                        .getGrantsList())
                .hasSize(2)
                .contains(grant);
        revoke("cn:bob");
        Errors last = Errors.of(() -> revoke("cn:alice"));
        assertThat(last.reason()).isEqualTo("LAST_ADMINISTRATOR");
        assertThat(Errors.of(() -> revoke("cn:carol")).reason()).isEqualTo("ROLE_NOT_GRANTED");
        assertThat(Errors.of(() -> grant("alice", io.usher.proto.v1.Role.ROLE_ADMIN))
                        .reason())
                .isEqualTo("INVALID_FIELD");
        assertThat(Errors.of(() -> grant("name:alice", io.usher.proto.v1.Role.ROLE_ADMIN))
                        .badRequest()
                        .orElseThrow()
                        .getFieldViolations(0)
                        .getDescription())
                .contains(
                        "must begin with one of [cn, email, dns, uri, ou, o, oidc, oidc-group, oidc-sub, user, group]");
    }

    private RoleGrant grant(String identity, io.usher.proto.v1.Role role) {
        return api.roles()
                .grantRole(GrantRoleRequest.newBuilder()
                        .setIdentity(identity)
                        .setRole(role)
                        .build())
                .getGrant();
    }

    private void revoke(String identity) {
        api.roles()
                .revokeRole(RevokeRoleRequest.newBuilder()
                        .setIdentity(identity)
                        .setRole(io.usher.proto.v1.Role.ROLE_ADMIN)
                        .build());
    }

    private void takeTheOnlySeat() {
        api.hosts()
                .updateHost(UpdateHostRequest.newBuilder()
                        .setHost(io.usher.proto.v1.Host.newBuilder()
                                .setName("hosts/h1")
                                .setMaxSessions(1))
                        .setUpdateMask(
                                com.google.protobuf.FieldMask.newBuilder().addPaths("max_sessions"))
                        .build());
        assign("zoe");
    }

    /** The name of the place that a user has in the queue from now on. */
    private String waiting(String user) {
        String place = api.sessions()
                .assignSession(request(user).toBuilder()
                        .setMaxWait(com.google.protobuf.Duration.newBuilder().setSeconds(60))
                        .build())
                .getQueueEntry()
                .getName();
        assertThat(place).isNotEmpty();
        return place;
    }

    private long revision() {
        return api.roles()
                .getCaller(GetCallerRequest.getDefaultInstance())
                .getHeader()
                .getRevision();
    }

    private void cancel(String place) {
        api.queue()
                .cancelQueueEntry(
                        CancelQueueEntryRequest.newBuilder().setName(place).build());
    }

    private io.usher.proto.v1.AssignSessionResponse assign(String user) {
        return api.sessions().assignSession(request(user));
    }

    private static AssignSessionRequest request(String user) {
        return AssignSessionRequest.newBuilder()
                .setUser(user)
                .setResource("resources/desk")
                .build();
    }

    /** What is left of a request of somebody. */
    private static final class ClientScopeOf {
        private ClientScopeOf() {}

        static AssignSessionRequest request(Caller caller, AssignSessionRequest request) {
            try {
                return io.grpc.Context.ROOT
                        .withValue(Caller.KEY, caller)
                        .call(() -> ClientScope.of(request, NameForm.TO_THE_LETTER));
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        }

        static List<String> groups(Caller caller, AssignSessionRequest request) {
            return request(caller, request).getGroupsList();
        }
    }
}
