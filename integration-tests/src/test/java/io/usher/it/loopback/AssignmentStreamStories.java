package io.usher.it.loopback;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Durations;
import io.usher.client.SiteClient;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.fixture.Destructive;
import io.usher.it.fixture.Stories;
import io.usher.it.traffic.CheckedRun;
import io.usher.it.traffic.Farm;
import io.usher.it.traffic.RecordingClient;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.SessionServiceGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client library sends assignments on a stream while its broker dies. */
@Timeout(480)
@Stories
class AssignmentStreamStories {

    private static final int USERS = 2_000;
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final LoopbackSite site;

    AssignmentStreamStories(LoopbackSite site) {
        this.site = site;
    }

    /** With its sessions no list fits on one page, so the lists of later stories would go unchecked. */
    @Test
    @Destructive
    void everyRequestIsAnsweredAndCarriedOutOnceWhenThePrimaryIsKilledInTheMiddleOfAStream() {
        TestCluster cluster = site.cluster();
        furnish(site.run());
        ServerProcess primary = cluster.awaitPrimary();
        String[] brokers = Stream.concat(Stream.of(primary), cluster.secondaries().stream())
                .map(broker -> broker.endpoint().address())
                .toArray(String[]::new);

        try (SiteClient usher = SiteClient.to(brokers).timeout(LIMIT).build()) {
            List<CompletableFuture<AssignSessionResponse>> answers = new ArrayList<>();
            IntStream.range(0, USERS / 2).forEach(user -> answers.add(usher.assign(request(user))));
            // The stream's own thread kills, so that the rest cannot be answered before.
            var killed = answers.get(USERS / 4).thenRun(primary::kill);
            IntStream.range(USERS / 2, USERS).forEach(user -> answers.add(usher.assign(request(user))));
            killed.join();

            List<AssignSessionResponse> all =
                    answers.stream().map(CompletableFuture::join).toList();
            assertThat(all.stream()
                            .map(answer -> answer.getHeader().getBroker())
                            .distinct())
                    .contains(primary.id())
                    .hasSizeGreaterThan(1);
            // A request that was carried out twice would have found the user's session the second time.
            assertThat(all).allMatch(answer -> answer.getAssignment().getRule() == Assignment.Rule.RULE_PLACED);
            assertThat(all.stream()
                            .map(answer -> answer.getAssignment().getSession())
                            .distinct())
                    .hasSize(USERS);
            assertThat(usher.call(SessionServiceGrpc.getAssignSessionMethod(), request(0))
                            .getAssignment()
                            .getFence())
                    .isEqualTo(all.get(0).getAssignment().getFence());
        }
    }

    private void furnish(CheckedRun run) {
        RecordingClient administrator = run.client();
        Farm.setLeases(administrator, Duration.ofMinutes(1), Duration.ofMinutes(2));
        site.publish(Pool.newBuilder().setTicketLifetime(Durations.fromMinutes(1)));
        run.hosts(site.shape(1, 2 * USERS));
        Waiting.until("the host", LIMIT, () -> site.hostsUp() == 1);
    }

    private static AssignSessionRequest request(int user) {
        return AssignSessionRequest.newBuilder()
                .setUser("user-" + user)
                .setResource("resources/" + Farm.DESKTOP)
                .setRequestId("stream-" + user)
                .build();
    }
}
