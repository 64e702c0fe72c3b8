package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.AssignSession;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.proto.v1.ListSessionsRequest;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionEvent;
import io.usher.proto.v1.WatchSessionsRequest;
import io.usher.proto.v1.WatchSessionsResponse;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which sessions a list and a watch show. */
class SessionFilterGrpcTest {

    private final ApiFixture api = new ApiFixture().furnish();

    @BeforeEach
    void letPeopleIn() {
        assign("alice", new ClientInfo("Laptop-7", "10.1.2.3"));
        assign("bob", new ClientInfo("kiosk", "10.1.9.9"));
        assign("carol", new ClientInfo("", "2001:db8::7"));
        assign("dave", ClientInfo.UNKNOWN);
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void findsClientsByTheirNameWhateverItsCase() {
        assertThat(usersAt("laptop-7")).containsExactly("alice");
        assertThat(usersAt("laptop")).isEmpty();
    }

    @Test
    void findsClientsByTheirAddressOrTheirNetwork() {
        assertThat(usersAt("10.1.9.9")).containsExactly("bob");
        assertThat(usersAt("10.1.0.0/16")).containsExactly("alice", "bob");
        assertThat(usersAt("2001:db8::/32")).containsExactly("carol");
    }

    @Test
    void refusesWhatCanBeNeitherNameNorNetwork() {
        for (String text : List.of("10.1.2.3/16", "10.1.0.0/40", "x".repeat(257))) {
            assertThat(Errors.of(() -> usersAt(text)).fields()).as(text).containsExactly("client");
        }
    }

    @Test
    void saysWhereEndedSessionsAreTold() {
        Errors error = Errors.of(() -> api.sessions()
                .listSessions(ListSessionsRequest.newBuilder()
                        .setState(Session.State.STATE_ENDED)
                        .build()));

        assertThat(error.fields()).containsExactly("state");
        assertThat(error.badRequest().orElseThrow().getFieldViolations(0).getDescription())
                .contains("GetSession", "WatchSessions");
    }

    @Test
    void bindsAPageTokenToTheClient() {
        String token = api.sessions()
                .listSessions(ListSessionsRequest.newBuilder().setPageSize(1).build())
                .getNextPageToken();

        Errors error = Errors.of(() -> api.sessions()
                .listSessions(ListSessionsRequest.newBuilder()
                        .setPageToken(token)
                        .setClient("kiosk")
                        .build()));

        assertThat(error.reason()).isEqualTo("INVALID_PAGE_TOKEN");
    }

    @Test
    void watchesOnlyWhatGetsThroughEveryFilter() {
        assertThat(watched(WatchSessionsRequest.newBuilder().setClient("10.1.0.0/16")))
                .containsExactly("alice", "bob");
        assertThat(watched(WatchSessionsRequest.newBuilder()
                        .setClient("kiosk")
                        .setResource("resources/desk")
                        .setState(Session.State.STATE_PENDING)))
                .containsExactly("bob");
        assertThat(watched(WatchSessionsRequest.newBuilder().setState(Session.State.STATE_ACTIVE)))
                .isEmpty();
        assertThat(watched(WatchSessionsRequest.newBuilder().setResource("resources/other")))
                .isEmpty();
    }

    @Test
    void tellsOfChangesThatGetThrough() {
        Iterator<WatchSessionsResponse> watch = api.sessions()
                .watchSessions(WatchSessionsRequest.newBuilder()
                        .setAfterRevision(api.sessions()
                                .listSessions(ListSessionsRequest.getDefaultInstance())
                                .getHeader()
                                .getRevision())
                        .setClient("kiosk")
                        .build());
        assertThat(watch.next().getEventsList()).as("where it begins").isEmpty();

        assign("erin", new ClientInfo("other", ""));
        assign("frank", new ClientInfo("KIOSK", ""));

        List<SessionEvent> reported = watch.next().getEventsList();
        while (reported.isEmpty()) {
            reported = watch.next().getEventsList();
        }
        assertThat(reported).extracting(event -> event.getSession().getUser()).containsExactly("frank");
    }

    private List<String> usersAt(String client) {
        return api
                .sessions()
                .listSessions(ListSessionsRequest.newBuilder().setClient(client).build())
                .getSessionsList()
                .stream()
                .map(Session::getUser)
                .toList();
    }

    /** Users whose sessions are there already. */
    private List<String> watched(WatchSessionsRequest.Builder request) {
        Iterator<WatchSessionsResponse> watch = api.sessions().watchSessions(request.build());
        List<SessionEvent> first = watch.next().getEventsList();
        return first.stream().map(event -> event.getSession().getUser()).toList();
    }

    private void assign(String user, ClientInfo client) {
        api.broker.apply(new AssignSession(new UserName(user), new ResourceId("desk"), client));
    }
}
