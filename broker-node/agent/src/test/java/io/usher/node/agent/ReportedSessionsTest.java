package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import io.usher.proto.v1.ConnectResponse.InventoryTaken;
import io.usher.proto.v1.HostTerms;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReportedSessionsTest {

    private static final InventoryEntry ARRIVAL = InventoryEntry.newBuilder()
            .setKey(io.usher.core.model.host.InventoryEntry.ARRIVING_KEY + "s-1-0")
            .setSession("sessions/s-1-0")
            .build();

    private final ReportedSessions reported = new ReportedSessions();

    @BeforeEach
    void reportAnEmptyHost() {
        HostTerms terms = HostTerms.newBuilder().setPartialInventories(true).build();
        reported.answered(
                List.of(),
                List.of(),
                InventoryTaken.newBuilder().setTerms(terms).build());
    }

    @Test
    void anArrivalIsNoNewsButItsDesktopIs() {
        assertThat(reported.hasNews(List.of(ARRIVAL))).isFalse();
        assertThat(reported.hasNews(List.of(ARRIVAL.toBuilder().setKey("x10").build())))
                .isTrue();
    }

    @Test
    void anArrivalThatGetsNoDesktopIsReportedAsGone() {
        reported.hasNews(List.of(ARRIVAL));

        assertThat(reported.hasNews(List.of())).isTrue();
        assertThat(reported.changes(List.of()).orElseThrow().gone()).containsExactly(ARRIVAL.getSession());
    }

    @Test
    void aNewStreamStartsWithTheFullList() {
        reported.startOver();

        assertThat(reported.hasNews(List.of(ARRIVAL))).isTrue();
        assertThat(reported.changes(List.of(ARRIVAL))).isEmpty();
    }
}
