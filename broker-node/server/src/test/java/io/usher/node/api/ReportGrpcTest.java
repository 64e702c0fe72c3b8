package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.AssignSession;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Identity;
import io.usher.proto.v1.AccessEvent;
import io.usher.proto.v1.AccessFilter;
import io.usher.proto.v1.AccessTotal;
import io.usher.proto.v1.ListAccessEventsRequest;
import io.usher.proto.v1.ListAccessEventsResponse;
import io.usher.proto.v1.ListAccessTotalsRequest;
import io.usher.proto.v1.ListAccessTotalsRequest.Grouping;
import io.usher.proto.v1.ListAccessTotalsResponse;
import io.usher.proto.v1.ReadConsistency;
import io.usher.proto.v1.ReportServiceGrpc;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Who may read which report, and what a broker answers while its record is incomplete. */
class ReportGrpcTest {
    private static final ListAccessEventsRequest ALL = ListAccessEventsRequest.getDefaultInstance();

    private final ApiFixture api = new ApiFixture().furnish();
    private final ReportServiceGrpc.ReportServiceBlockingStub reports = ReportServiceGrpc.newBlockingStub(api.channel);

    @AfterEach
    void close() {
        api.close();
    }

    private void launch(String user) {
        api.broker.apply(
                new AssignSession(new UserName(user), new ResourceId("desk"), new ClientInfo("pc7", "192.0.2.1")));
    }

    private void actAs(Role role) {
        api.actAs(new Caller(new Identity(List.of("cn:x"), "x", List.of(), List.of()), Set.of(role), "10.1.2.3"));
    }

    private static ListAccessTotalsRequest.Builder totals(Grouping grouping) {
        return ListAccessTotalsRequest.newBuilder().setGrouping(grouping);
    }

    private String refusal(ListAccessTotalsRequest.Builder request) {
        return Errors.of(() -> reports.listAccessTotals(request.build())).reason();
    }

    @Test
    void monitoringGetsTotalsAndNothingAboutAPerson() {
        launch("anna");
        actAs(Role.AUDITOR);
        ListAccessTotalsRequest nameless =
                totals(Grouping.GROUPING_HOST).setWithoutNames(true).build();

        assertThat(reports.listAccessTotals(nameless).getTotals(0).getUsers()).isEqualTo(1);
        assertThat(refusal(totals(Grouping.GROUPING_USER))).isEqualTo("PERMISSION_DENIED");
        assertThat(refusal(nameless.toBuilder().setGrouping(Grouping.GROUPING_USER)))
                .isEqualTo("INVALID_FIELD");
        assertThat(refusal(
                        nameless.toBuilder().setFilter(AccessFilter.newBuilder().setUser("anna"))))
                .isEqualTo("INVALID_FIELD");
        assertThat(refusal(
                        nameless.toBuilder().setFilter(AccessFilter.newBuilder().setClientAddress("192.0.2.1"))))
                .isEqualTo("INVALID_FIELD");
        actAs(Role.REPORTER);
        assertThat(reports.listAccessTotals(totals(Grouping.GROUPING_USER).build())
                        .getTotals(0)
                        .getKey())
                .isEqualTo("anna");
    }

    @Test
    void eventsWithoutNamesLeadToNoPerson() {
        launch("anna");

        AccessEvent event = reports.listAccessEvents(
                        ALL.toBuilder().setWithoutNames(true).build())
                .getEvents(0);

        assertThat(event.getHost()).isEqualTo("hosts/h1");
        assertThat(event.toString()).doesNotContain("anna", "pc7", "192.0.2.1", "sessions/");
    }

    @Test
    void totalsComeInPages() {
        List.of("carl", "anna", "bert").forEach(this::launch);
        ListAccessTotalsRequest.Builder request = totals(Grouping.GROUPING_USER).setPageSize(2);

        ListAccessTotalsResponse first = reports.listAccessTotals(request.build());
        ListAccessTotalsResponse second = reports.listAccessTotals(
                request.setPageToken(first.getNextPageToken()).build());

        assertThat(first.getTotalsList()).extracting(AccessTotal::getKey).containsExactly("anna", "bert");
        assertThat(second.getTotalsList()).extracting(AccessTotal::getKey).containsExactly("carl");
        assertThat(second.getNextPageToken()).isEmpty();
    }

    @Test
    void aBrokerThatCannotWriteSendsClientsElsewhereAndAStaleReadSaysWhatIsMissing() {
        launch("anna");
        String position = reports.listAccessEvents(ALL).getNextPosition();
        api.record.setDiskFull(true);
        launch("bert");

        assertThat(Errors.of(() -> reports.listAccessEvents(ALL)).reason()).isEqualTo("BROKER_NOT_SERVING");
        ListAccessEventsResponse stale = reports.listAccessEvents(ALL.toBuilder()
                .setConsistency(ReadConsistency.READ_CONSISTENCY_STALE)
                .build());
        assertThat(stale.getEventsCount()).isEqualTo(1);
        assertThat(stale.getOmissions().getGapsCount()).isEqualTo(1);
        assertThat(stale.getNextPosition()).isEqualTo(position);

        api.record.setDiskFull(false);
        assertThat(reports.listAccessEvents(ALL).getEventsCount()).isEqualTo(2);
    }

    @Test
    void aStreamPassesAGapOnlyWhenNoOtherBrokerCanFillIt() {
        api.record.miss(api.broker, () -> launch("anna"));
        launch("bert");

        api.record.setCopying(true);
        assertThat(Errors.of(() -> reports.listAccessEvents(ALL)).reason()).isEqualTo("BROKER_NOT_SERVING");

        api.record.setCopying(false);
        ListAccessEventsResponse page = reports.listAccessEvents(ALL);
        assertThat(page.getEventsList()).extracting(AccessEvent::getUser).containsExactly("bert");
        assertThat(page.getOmissions().getGapsCount()).isEqualTo(1);
    }
}
