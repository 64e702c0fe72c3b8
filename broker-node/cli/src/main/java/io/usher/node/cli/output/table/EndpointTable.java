package io.usher.node.cli.output.table;

import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.TableLayout;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.BrokerEndpoint;
import java.util.List;

/** Addresses of brokers in tables. */
public final class EndpointTable {

    private static final TableLayout<BrokerEndpoint> VIEW = new TableLayout<>(
            BrokerEndpoint::getBroker,
            List.of(
                    Column.of("BROKER", endpoint -> Wording.id(endpoint.getBroker())),
                    Column.of("ADDRESS", BrokerEndpoint::getApiAddress),
                    Column.of(
                            "ALTERNATE-ADDRESSES",
                            endpoint -> String.join(",", endpoint.getAlternateAddressesList()))));

    private EndpointTable() {}

    public static TableLayout<BrokerEndpoint> view() {
        return VIEW;
    }
}
