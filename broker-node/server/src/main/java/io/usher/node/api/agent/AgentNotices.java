package io.usher.node.api.agent;

import io.usher.core.event.BrokerChange;
import io.usher.core.event.Event;
import io.usher.core.event.Event.ActionChanged;
import io.usher.core.event.Event.BrokerChanged;
import io.usher.core.event.Event.SessionChanged;
import io.usher.core.event.SessionChange;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.NameForm;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Calls;
import io.usher.node.api.mapping.AgentMapping;
import io.usher.node.feed.EventFeed;
import io.usher.node.feed.Next;
import io.usher.node.feed.RevisionCompactedException;
import io.usher.node.feed.Subscription;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.ConnectResponse;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the change feed once for all agents of this broker and notifies the agents that a change concerns: new
 * orders, new ticket keys, other brokers that serve agents, or other rules for user names. Thread-safe.
 */
public final class AgentNotices implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AgentNotices.class);

    /** After these changes, other brokers may serve agents, or at other addresses. */
    private static final Set<BrokerChange> OF_BROKERS = EnumSet.of(
            BrokerChange.REGISTERED,
            BrokerChange.REMOVED,
            BrokerChange.CONFIGURED,
            BrokerChange.STANDS_IN,
            BrokerChange.STANDS_DOWN);

    private final Calls calls;
    private final EventFeed feed;
    private final Map<HostId, AgentStream> streams = new ConcurrentHashMap<>();
    private Subscription subscription;
    private NameForm names;

    /** Starts to follow the feed. */
    public AgentNotices(Calls calls, EventFeed feed) {
        this.calls = calls;
        this.feed = feed;
        this.names = calls.names();
        this.subscription = subscribe();
        read();
    }

    /**
     * A stream represents a host. If there are two, the later one is notified, since the agent of the earlier one has
     * been replaced.
     */
    void join(HostId host, AgentStream stream) {
        streams.put(host, stream);
    }

    void leave(HostId host, AgentStream stream) {
        streams.remove(host, stream);
    }

    int agentCount() {
        return streams.size();
    }

    /** Returns the questions to a host's agent, if it is connected to this broker. */
    Optional<OpenQuestions> questionsTo(HostId host) {
        return Optional.ofNullable(streams.get(host))
                .map(AgentStream::questions)
                .filter(OpenQuestions::isLive);
    }

    private Subscription subscribe() {
        while (true) {
            try {
                return feed.subscribe(feed.latest().revision(), this::read);
            } catch (RevisionCompactedException e) {
                // The feed wrapped around completely between these two statements.
                LOG.debug("subscribing again", e);
            }
        }
    }

    private synchronized void read() {
        Set<BrokerChange> changes = EnumSet.noneOf(BrokerChange.class);
        while (true) {
            Next next = subscription.next();
            if (next instanceof Next.Change change) {
                for (Event event : change.entry().events()) {
                    if (event instanceof BrokerChanged changed) {
                        changes.add(changed.change());
                    }
                    tellOrders(event);
                }
            } else if (next instanceof Next.FellOff) {
                // The missed changes are unknown, so every agent may be concerned.
                subscription.close();
                subscription = subscribe();
                streams.values().forEach(AgentStream::tellOrders);
                changes.add(BrokerChange.REGISTERED);
            } else {
                break;
            }
        }
        if (!names.equals(calls.names())) {
            names = calls.names();
            tell(view -> ConnectResponse.newBuilder().setUserNames(AgentMapping.userNames(view.names())));
        }
        if (!Collections.disjoint(changes, OF_BROKERS)) {
            tell(view -> ConnectResponse.newBuilder().setBrokers(AgentMapping.brokers(view)));
        }
        if (changes.contains(BrokerChange.REGISTERED)) {
            tell(view -> ConnectResponse.newBuilder().setTicketKeys(AgentMapping.keys(view)));
        }
    }

    private void tellOrders(Event event) {
        if (event instanceof SessionChanged changed && changed.change() == SessionChange.ACTION_REQUESTED) {
            tellOrders(changed.session().host());
        } else if (event instanceof ActionChanged changed && changed.action().isPending()) {
            tellOrders(changed.action().host());
        }
    }

    private void tellOrders(HostId host) {
        AgentStream stream = streams.get(host);
        if (stream != null) {
            stream.tellOrders();
        }
    }

    private void tell(Function<BrokerView, ConnectResponse.Builder> news) {
        // The log that a broker replays may begin below the floor.
        calls.openAtAnyLevel(calls.settings().defaultDeadline())
                .read(Freshness.STALE, view -> news.apply(view).build())
                .thenAccept(found -> streams.values().forEach(stream -> stream.tell(found.value())))
                .exceptionally(failure -> {
                    LOG.warn("agents were not notified of a change; they receive it when they register", failure);
                    return null;
                });
    }

    @Override
    public synchronized void close() {
        subscription.close();
    }
}
