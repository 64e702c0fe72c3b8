package io.usher.node.api;

import static io.usher.node.api.FakeAgent.entry;
import static io.usher.node.api.FakeAgent.inventory;
import static io.usher.node.api.FakeAgent.redeem;
import static io.usher.node.api.FakeAgent.registration;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.util.Durations;
import io.usher.core.command.CreateResource;
import io.usher.core.command.UpdateResource;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceSettings;
import io.usher.core.model.resource.ResourceState;
import io.usher.proto.v1.AnswerFormat;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.ConnectRequest;
import io.usher.proto.v1.ConnectRequest.InventoryEntry.State;
import io.usher.proto.v1.ConnectResponse;
import io.usher.proto.v1.ConnectResponse.MessageCase;
import io.usher.proto.v1.Decision;
import io.usher.proto.v1.ExplainDecisionRequest;
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.GetSessionRequest;
import io.usher.proto.v1.GetSiteRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.Launch;
import io.usher.proto.v1.Launch.Kind;
import io.usher.proto.v1.ListDecisionsRequest;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionEvent;
import io.usher.proto.v1.WatchSessionsRequest;
import io.usher.proto.v1.WatchSessionsResponse;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Launches and the reports of session helpers, between clients, an agent and the API. */
class LaunchGrpcTest {

    private static final String EDITOR = "resources/editor";
    private static final String DESK = "resources/desk";

    private final ApiFixture api = new ApiFixture().furnish();
    private final FakeAgent agent = new FakeAgent(api);
    private long epoch;

    @BeforeEach
    void publish() {
        api.broker.apply(new CreateResource(
                new ResourceId("editor"),
                ResourceKind.APPLICATION,
                settings("Text editor", ResourceState.ENABLED, "mousepad")));
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void tellsTheAgentWhatATicketOpensAndTheClientToSendNoShell() {
        register(true, "");
        AssignSessionRequest request = request(EDITOR)
                .setRequestId("r1")
                .addFormats(AnswerFormat.ANSWER_FORMAT_RDP_FILE)
                .build();

        Assignment first = api.sessions().assignSession(request).getAssignment();
        ConnectResponse.RedeemResult result = arrive(first);

        assertThat(first.getHostOpensResource()).isTrue();
        assertThat(first.getRdpFile()).doesNotContain("alternate shell");
        assertThat(result.getLaunch())
                .isEqualTo(Launch.newBuilder()
                        .setKind(Kind.KIND_APPLICATION)
                        .setResource(EDITOR)
                        .setDisplayName("Text editor")
                        .setCommandLine("mousepad")
                        .build());
        assertThat(result.getApplicationsOnly()).isFalse();
        register(false, "");
        assertThat(api.sessions().assignSession(request).getAssignment().getHostOpensResource())
                .as("a retry")
                .isTrue();
        Assignment later = assign(request.toBuilder().clearRequestId());
        assertThat(later.getRdpFile()).contains("alternate shell:s:mousepad");
        assertThat(arrive(later).hasLaunch()).isFalse();
    }

    @Test
    void marksTheTicketOfAFile() {
        AssignSessionRequest.Builder request = request(DESK)
                .addFormats(AnswerFormat.ANSWER_FORMAT_RDP_FILE)
                .addFormats(AnswerFormat.ANSWER_FORMAT_LOAD_BALANCE_INFO);
        register(true, "");
        Assignment assignment = assign(request);

        assertThat(assignment.getLoadBalanceInfo()).isEqualTo(assignment.getTicket() + ".f");
        assertThat(assignment.getRdpFile()).contains("loadbalanceinfo:s:" + assignment.getTicket() + ".f\r\n");
    }

    /** Agents rely on these reasons when the client of an .rdp file is back. */
    @Test
    void tellsARedeemedTicketFromOneThatWasReplaced() {
        register(true, "");
        Assignment first = assign(request(DESK));
        arrive(first);

        agent.say(redeem(++epoch, first, "again"));
        assertThat(agent.last(MessageCase.REDEEM_RESULT).getRedeemResult().getRefusalReason())
                .isEqualTo("TICKET_USED");
        assign(request(DESK));
        agent.say(redeem(++epoch, first, "too-late"));
        assertThat(agent.last(MessageCase.REDEEM_RESULT).getRedeemResult().getRefusalReason())
                .isEqualTo("STALE_FENCE");
    }

    @Test
    void reportsAPoolWithoutAnEnabledDesktop() {
        register(true, "");
        api.broker.apply(
                new UpdateResource(new ResourceId("desk"), Optional.empty(), settings("", ResourceState.DISABLED, "")));

        assertThat(arrive(assign(request(EDITOR))).getApplicationsOnly()).isTrue();
    }

    @Test
    void keepsTicketsWhenTheHelperChanges() {
        register(true, "");
        Assignment assignment = assign(request(DESK));

        register(false, "wmctrl\nis missing" + "!".repeat(300));

        assertThat(host().getSessionHelper()).isFalse();
        assertThat(host().getSessionHelperProblem())
                .startsWith("wmctrl is missing")
                .hasSize(256);
        assertThat(arrive(assignment).getLaunch().getKind()).isEqualTo(Kind.KIND_DESKTOP);
    }

    @Test
    void showsAnApplicationAsRunningOnceItHasAWindow() {
        register(true, "");
        Assignment assignment = assign(request(EDITOR));
        arrive(assignment);
        assertThat(session(assignment).getRunningResourcesList()).isEmpty();

        report(listed(assignment, EDITOR, DESK));
        assertThat(session(assignment).getRunningResourcesList()).containsExactly(EDITOR);
        long revision = revision();
        report(listed(assignment, EDITOR, DESK));
        assertThat(revision()).as("a repeated report stays out of the log").isEqualTo(revision);

        report();
        assertThat(session(assignment).getRunningResourcesList()).isEmpty();
    }

    @Test
    void returnsToASessionOnlyWhileItRunsTheResource() {
        register(true, "");
        Assignment first = assign(request(EDITOR));
        arrive(first);
        AssignSessionRequest.Builder back = request(EDITOR).setSession(first.getSession());
        assertThat(arrive(assign(back)).getLaunch().getKind()).isEqualTo(Kind.KIND_RAISE);

        report(listed(first));

        assertThat(catchThrowable(() -> assign(back))).hasMessageContaining("SESSION_NOT_FOUND");
        assertThat(arrive(assign(back.setReconnect(true))).getLaunch().getKind())
                .isEqualTo(Kind.KIND_NONE);
        report();
        assertThat(catchThrowable(() -> assign(back))).hasMessageContaining("SESSION_NOT_FOUND");
    }

    @Test
    void refusesAReturnThatContradictsItself() {
        assertThat(invalidFields(request(DESK).setReconnect(true))).containsExactly("reconnect");
        assertThat(invalidFields(request(DESK).setSession("s-1-0"))).containsExactly("session");
        assertThat(invalidFields(request(DESK).setSession("sessions/s-1-0").setPrelaunch(true)))
                .containsExactly("session");
        assertThat(invalidFields(request(DESK).setSession("sessions/s-1-0").setMaxWait(Durations.fromSeconds(5))))
                .containsExactly("session");
    }

    @Test
    void keepsAFailureWithTheSessionAndItsDecisionAfterTheEnd() {
        register(true, "");
        Assignment assignment = assign(request(EDITOR));
        arrive(assignment);

        report(listed(assignment).setFailedLaunch(failure(assignment.getFence(), "sh: mousepad:\tnot found")));
        io.usher.proto.v1.LaunchFailure failure = session(assignment).getLaunchFailure();
        assertThat(failure.getExitCode()).isEqualTo(127);
        assertThat(failure.getError()).isEqualTo("sh: mousepad: not found");
        assertThat(explained(assignment).getLaunchFailure()).isEqualTo(failure);

        report();
        assertThat(session(assignment).getState()).isEqualTo(Session.State.STATE_ENDED);
        assertThat(session(assignment).getLaunchFailure()).isEqualTo(failure);
        assertThat(api.decisions()
                        .listDecisions(ListDecisionsRequest.newBuilder()
                                .setUser("alice")
                                .build())
                        .getDecisionsList())
                .extracting(Decision::getLaunchFailure)
                .containsExactly(failure);
    }

    @Test
    void takesAnInventoryWithAMalformedReport() {
        register(true, "");
        Assignment assignment = assign(request(EDITOR));
        arrive(assignment);
        ConnectRequest.InventoryEntry.Builder entry = listed(assignment, "", "resources/NO WAY", EDITOR, EDITOR);
        entry.getOpenResourcesBuilder().addAllStarting(Collections.nCopies(500, DESK));

        report(entry.setFailedLaunch(failure("no fence", "")));

        assertThat(session(assignment).getRunningResourcesList()).containsExactly(EDITOR);
        assertThat(session(assignment).hasLaunchFailure()).isFalse();
    }

    @Test
    void dropsTheLargestReportsOfAnInventoryThatWouldNotFitIntoTheLog() {
        register(true, "");
        Assignment large = assign(request(EDITOR).setUser("bob"));
        Assignment small = assign(request(EDITOR));
        arrive(large);
        arrive(small);

        report(listed(large, EDITOR, "x".repeat(600_000)).setUser("bob"), listed(small, EDITOR));

        assertThat(session(large).getRunningResourcesList()).isEmpty();
        assertThat(session(small).getRunningResourcesList()).containsExactly(EDITOR);
    }

    @Test
    void listsWhoCountsForAResourceAndLetsAWatchSeeItClosed() {
        register(true, "");
        Assignment assignment = assign(request(EDITOR));
        arrive(assignment);
        ListSessionsRequest users =
                ListSessionsRequest.newBuilder().setResource(EDITOR).build();
        assertThat(api.sessions().listSessions(users).getSessionsList()).hasSize(1);
        long before = revision();

        report(listed(assignment));

        assertThat(api.sessions().listSessions(users).getSessionsList()).isEmpty();
        Iterator<WatchSessionsResponse> watch = api.sessions()
                .withDeadlineAfter(10, TimeUnit.SECONDS)
                .watchSessions(WatchSessionsRequest.newBuilder()
                        .setResource(EDITOR)
                        .setAfterRevision(before)
                        .build());
        List<SessionEvent> events = List.of();
        while (events.isEmpty()) {
            events = watch.next().getEventsList();
        }
        assertThat(events).extracting(SessionEvent::getChange).containsExactly(SessionEvent.Change.CHANGE_OBSERVED);
    }

    private static ResourceSettings settings(String name, ResourceState state, String command) {
        return new ResourceSettings(name, state, "", List.of(new PoolId("office")), command);
    }

    private void register(boolean helper, String problem) {
        ConnectRequest.Builder message = registration("h1", "pools/office", "instance").toBuilder();
        message.getRegisterBuilder()
                .setOneSessionPerUser(true)
                .setSessionHelper(helper)
                .setSessionHelperProblem(problem);
        agent.say(message.build());
        agent.last(MessageCase.REGISTERED);
    }

    private static AssignSessionRequest.Builder request(String resource) {
        return AssignSessionRequest.newBuilder().setUser("alice").setResource(resource);
    }

    private Assignment assign(AssignSessionRequest.Builder request) {
        return api.sessions().assignSession(request.build()).getAssignment();
    }

    private List<String> invalidFields(AssignSessionRequest.Builder request) {
        return Errors.of(catchThrowable(() -> assign(request))).fields();
    }

    private ConnectResponse.RedeemResult arrive(Assignment assignment) {
        epoch++;
        agent.say(redeem(epoch, assignment, "arrival-" + epoch));
        ConnectResponse.RedeemResult result =
                agent.last(MessageCase.REDEEM_RESULT).getRedeemResult();
        assertThat(result.getRefusalReason()).isEmpty();
        return result;
    }

    private static ConnectRequest.InventoryEntry.Builder listed(Assignment assignment, String... running) {
        return entry(assignment.getSession(), assignment.getSession(), State.STATE_ACTIVE).toBuilder()
                .setOpenResources(ConnectRequest.OpenResources.newBuilder().addAllRunning(List.of(running)));
    }

    private static ConnectRequest.FailedLaunch.Builder failure(String fence, String error) {
        return ConnectRequest.FailedLaunch.newBuilder()
                .setFence(fence)
                .setResource(EDITOR)
                .setExitCode(127)
                .setError(error);
    }

    private void report(ConnectRequest.InventoryEntry.Builder... entries) {
        epoch++;
        agent.say(inventory(
                epoch,
                Stream.of(entries)
                        .map(ConnectRequest.InventoryEntry.Builder::build)
                        .toArray(ConnectRequest.InventoryEntry[]::new)));
        agent.last(MessageCase.INVENTORY_TAKEN);
    }

    private Session session(Assignment assignment) {
        return api.sessions()
                .getSession(GetSessionRequest.newBuilder()
                        .setName(assignment.getSession())
                        .build())
                .getSession();
    }

    private Decision explained(Assignment assignment) {
        return api.decisions()
                .explainDecision(ExplainDecisionRequest.newBuilder()
                        .setName(assignment.getDecision())
                        .build())
                .getDecision();
    }

    private Host host() {
        return api.hosts()
                .getHost(GetHostRequest.newBuilder().setName("hosts/h1").build())
                .getHost();
    }

    private long revision() {
        return api.site()
                .getSite(GetSiteRequest.getDefaultInstance())
                .getHeader()
                .getRevision();
    }
}
