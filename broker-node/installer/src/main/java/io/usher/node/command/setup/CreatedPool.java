package io.usher.node.command.setup;

import io.usher.node.cli.client.BrokerClient;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.ListPoolsRequest;
import io.usher.proto.v1.PoolServiceGrpc;

/**
 * Creates a pool.
 *
 * @param id without "pools/"
 */
record CreatedPool(LocalBroker site, String id) implements SetupStep {

    @Override
    public String what() {
        return "create the pool " + id;
    }

    @Override
    public boolean isDone() {
        try (BrokerClient broker = site.connect()) {
            return broker
                    .call(PoolServiceGrpc.getListPoolsMethod(), ListPoolsRequest.getDefaultInstance())
                    .getPoolsList()
                    .stream()
                    .anyMatch(pool -> pool.getName().equals("pools/" + id));
        }
    }

    @Override
    public void run() {
        try (BrokerClient broker = site.connect()) {
            var _ = broker.call(
                    PoolServiceGrpc.getCreatePoolMethod(),
                    CreatePoolRequest.newBuilder().setPoolId(id).build());
        }
    }
}
