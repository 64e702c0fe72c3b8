package io.usher.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Broker;
import io.usher.core.command.Answer;
import io.usher.core.command.CommandContext;
import io.usher.it.cluster.ServerProcess;
import io.usher.it.cluster.TestCluster;
import io.usher.it.cluster.Waiting;
import io.usher.it.history.CommittedCommand;
import io.usher.it.history.CommittedLog;
import io.usher.it.traffic.Farm;
import io.usher.proto.v1.AccessEvent;
import io.usher.proto.v1.AccessOmissions;
import io.usher.proto.v1.ListAccessEventsRequest;
import io.usher.proto.v1.ListAccessEventsResponse;
import io.usher.proto.v1.ReportServiceGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Follows the access record as a SIEM does: from whichever broker answers, after the last position that it got. */
public final class AccessStream {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final UsherClient client;
    private final List<AccessEvent> events = new ArrayList<>();
    private String position = "";

    public AccessStream(UsherClient client) {
        this.client = client;
    }

    /** Reads to the end of the record, which must have no gap, and returns all events so far. */
    public List<AccessEvent> catchUp() {
        ListAccessEventsResponse page;
        do {
            ListAccessEventsRequest request = ListAccessEventsRequest.newBuilder()
                    .setAfterPosition(position)
                    .setPageSize(1_000)
                    .build();
            page = Farm.must(client.call(ReportServiceGrpc.getListAccessEventsMethod(), request, LIMIT));
            assertThat(page.getOmissions()).isEqualTo(AccessOmissions.getDefaultInstance());
            events.addAll(page.getEventsList());
            position = page.getNextPosition();
        } while (page.getHasMore());
        return List.copyOf(events);
    }

    /** Reads the whole record of one broker, once it has copied from the others what a snapshot made it skip. */
    public static List<AccessEvent> of(TestCluster cluster, ServerProcess broker) {
        try (UsherClient alone = cluster.client(List.of(broker.endpoint()))) {
            Waiting.until("the whole access record at " + broker, LIMIT, () -> !isCopying(alone));
            return new AccessStream(alone).catchUp();
        }
    }

    private static boolean isCopying(UsherClient broker) {
        ListAccessEventsRequest request =
                ListAccessEventsRequest.newBuilder().setPageSize(1).build();
        return broker.call(ReportServiceGrpc.getListAccessEventsMethod(), request, LIMIT)
                        instanceof CallOutcome.Refused<?> refused
                && refused.details().containsValue("still copying its access record");
    }

    /** Checks that the stream has each ticket of a log after a revision as one launch, as far as it was read. */
    public void assertHasEachLaunchOf(CommittedLog log, long after) {
        Broker core = Broker.empty();
        List<String> tickets = new ArrayList<>();
        for (CommittedCommand entry : log.commands()) {
            CommandContext context =
                    new CommandContext(entry.position(), entry.stamped(), entry.request(), entry.origin());
            if (entry.position().index() <= Long.parseLong(position)
                    && core.apply(context, entry.command()).reply() instanceof Answer.Granted granted
                    && entry.position().index() > after
                    && granted.fence().position().equals(entry.position())) {
                tickets.add(entry.position() + " " + granted.user() + " hosts/" + granted.host());
            }
        }
        assertThat(events.stream()
                        .filter(event -> event.getKind() == AccessEvent.Kind.KIND_LAUNCH)
                        .filter(event -> Long.parseLong(event.getPosition().replaceFirst("-.*", "")) > after)
                        .map(event -> event.getPosition().replaceFirst("-\\d+$", "") + " " + event.getUser() + " "
                                + event.getHost()))
                .as("launches in the access record")
                .isNotEmpty()
                .isEqualTo(tickets);
    }
}
