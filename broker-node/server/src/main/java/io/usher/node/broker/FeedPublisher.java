package io.usher.node.broker;

import io.usher.core.Outcome;
import io.usher.core.event.Event;
import io.usher.core.model.LogTime;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.FeedEntry;
import io.usher.node.feed.FeedPosition;
import io.usher.node.feed.MissedArrivals;
import io.usher.node.replication.OutcomeListener;
import java.util.ArrayList;
import java.util.List;

/** Publishes applied entries to the feed. Called by the thread that applies them. */
final class FeedPublisher implements OutcomeListener {

    private final EventFeed feed;
    private final MissedArrivals arrivals;
    private LogTime latest = LogTime.ZERO;

    FeedPublisher(EventFeed feed, MissedArrivals arrivals) {
        this.feed = feed;
        this.arrivals = arrivals;
    }

    @Override
    public void applied(long index, List<Outcome> outcomes) {
        List<Event> events = new ArrayList<>();
        for (Outcome outcome : outcomes) {
            events.addAll(outcome.events());
            latest = outcome.time();
        }
        arrivals.applied(latest, events);
        feed.publish(new FeedEntry(index, latest, events));
    }

    @Override
    public void reset(long index) {
        feed.reset(new FeedPosition(index, latest));
    }
}
