package io.usher.node.api.agent;

import io.usher.core.state.BrokerView;
import io.usher.node.api.mapping.AgentMapping;
import io.usher.proto.v1.ConnectResponse;
import java.util.ArrayList;
import java.util.List;

/** Changes that an agent has to be told about after its registration. */
final class AgentUpdates {

    private AgentUpdates() {}

    /** Returns the messages that update an agent from the answer to its registration to the current state. */
    static List<ConnectResponse> since(ConnectResponse.Registered registered, BrokerView view) {
        ConnectResponse.Registered.Builder now = registered.toBuilder()
                .setTicketKeys(AgentMapping.keys(view))
                .setBrokers(AgentMapping.brokers(view))
                .setUserNames(AgentMapping.userNames(view.names()));
        List<ConnectResponse> news = new ArrayList<>();
        if (!now.getBrokers().equals(registered.getBrokers())) {
            news.add(ConnectResponse.newBuilder().setBrokers(now.getBrokers()).build());
        }
        if (!now.getUserNames().equals(registered.getUserNames())) {
            news.add(ConnectResponse.newBuilder()
                    .setUserNames(now.getUserNames())
                    .build());
        }
        if (!now.getTicketKeys().equals(registered.getTicketKeys())) {
            news.add(ConnectResponse.newBuilder()
                    .setTicketKeys(now.getTicketKeys())
                    .build());
        }
        return news;
    }
}
