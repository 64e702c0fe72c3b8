package io.usher.node.command.leave;

import io.usher.client.CallFailedException;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.command.setup.LocalBroker;
import io.usher.node.command.setup.SetupStep;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.RemoveBrokerRequest;
import java.nio.file.Files;

/** Has the site remove the broker of this machine. Without that, the others would go on counting on its vote. */
record RemovedBroker(LocalBroker local, String id) implements SetupStep {

    @Override
    public String what() {
        return "remove broker " + id + " from the site";
    }

    @Override
    public boolean isDone() {
        return false;
    }

    @Override
    public void run() {
        if (!Files.exists(local.folders().brokerSocket())) {
            throw notRemoved("it is not running");
        }
        try (BrokerClient broker = local.connect()) {
            var _ = broker.call(
                    BrokerServiceGrpc.getRemoveBrokerMethod(),
                    RemoveBrokerRequest.newBuilder().setName("brokers/" + id).build());
        } catch (CallFailedException e) {
            throw notRemoved(e.details().decisive().message());
        }
    }

    static CommandFailedException notRemoved(String why) {
        return new CommandFailedException(
                ExitCode.CONFLICT,
                "the site has not confirmed the removal of this broker",
                why,
                "correct this and run the command again; add --force if the broker has been removed, or if you are"
                        + " giving up the site");
    }
}
