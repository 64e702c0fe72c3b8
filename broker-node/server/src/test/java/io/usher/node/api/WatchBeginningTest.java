package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.Outcome;
import io.usher.core.command.AssignSession;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.ClientInfo;
import io.usher.node.feed.FeedEntry;
import io.usher.node.feed.FeedPosition;
import io.usher.proto.v1.WatchSessionsRequest;
import io.usher.proto.v1.WatchSessionsResponse;
import java.util.Iterator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The state shows a revision a moment before the feed does, and a watch may begin in between. */
class WatchBeginningTest {

    private final ApiFixture api = new ApiFixture().furnish();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void tellsNoRevisionAgainThatThePresentSessionsShowed() {
        FeedPosition before = api.feed.latest();
        Outcome alice = assign("alice");
        api.feed.reset(before);

        Iterator<WatchSessionsResponse> watch = api.sessions().watchSessions(WatchSessionsRequest.getDefaultInstance());
        api.feed.publish(new FeedEntry(alice.position().index(), alice.time(), alice.events()));
        var _ = assign("bob");

        assertThat(user(watch.next())).isEqualTo("alice");
        assertThat(watch.next().getEventsCount()).as("ends the list").isZero();
        assertThat(user(watch.next())).isEqualTo("bob");
    }

    private Outcome assign(String user) {
        return api.broker.apply(new AssignSession(new UserName(user), new ResourceId("desk"), ClientInfo.UNKNOWN));
    }

    private static String user(WatchSessionsResponse response) {
        return response.getEvents(0).getSession().getUser();
    }
}
