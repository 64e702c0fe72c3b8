package io.usher.node.host;

import io.usher.node.agent.Agent;
import io.usher.node.agent.Entry;
import io.usher.node.gateway.Admission;
import io.usher.node.gateway.ConnectionListener;
import io.usher.node.gateway.TicketPolicy;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;

/** The ticket policy of a host's RDP listener: the agent checks each ticket and learns how the connection fares. */
record AgentDoorkeeper(Agent agent) implements TicketPolicy {

    @Override
    public CompletionStage<Admission> admit(String token, InetSocketAddress client) {
        return agent.admit(token).thenApply(this::admission);
    }

    private Admission admission(Entry entry) {
        if (entry instanceof Entry.Granted granted) {
            Visitor visitor = new Visitor(agent, granted, agent.connected(granted.session()));
            return new Admission.Admitted(granted.session().toString(), visitor);
        }
        return new Admission.Refused(((Entry.Denied) entry).reason());
    }

    @Override
    public void turnedAway(String token) {
        agent.turnAway(token);
    }

    private record Visitor(Agent agent, Entry.Granted entry, CompletionStage<Void> end) implements ConnectionListener {

        @Override
        public void foundNobody() {
            agent.foundNobody(entry);
        }

        @Override
        public void left(boolean wasAnswered) {
            agent.left(entry, wasAnswered);
        }
    }
}
