package io.usher.node.command.setup;

import io.usher.client.CallFailedException;
import io.usher.node.agent.config.AgentConfig;
import io.usher.node.agent.config.AgentConfiguration;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.config.option.Sources;
import io.usher.node.wire.KnownBrokersFile;
import io.usher.proto.v1.DeleteHostRequest;
import io.usher.proto.v1.GetHostRequest;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostServiceGrpc;
import java.util.Map;
import java.util.Optional;

/** This machine as the site knows it, asked with the certificate of its agent. */
public record OwnHostEntry(MachineFolders folders) {
    private AgentConfig configuration() {
        Sources file = new Sources(Optional.of(folders.configuration(Service.AGENT)), Map.of(), Map.of());
        return new AgentConfiguration().load(file).config();
    }

    private static BrokerClient connect(AgentConfig config) {
        return MachineClient.connect(config.tls(), config.brokers(), new KnownBrokersFile(config.brokersFile()));
    }

    /** Why the host is not up yet; empty once it is. */
    Optional<String> missing() {
        AgentConfig config = configuration();
        try (BrokerClient broker = connect(config)) {
            Host host = broker.call(
                            HostServiceGrpc.getGetHostMethod(),
                            GetHostRequest.newBuilder()
                                    .setName("hosts/" + config.host().id())
                                    .build())
                    .getHost();
            return host.getState() == Host.State.STATE_UP
                    ? Optional.empty()
                    : Optional.of("the site has no contact with this host");
        } catch (CallFailedException e) {
            return Optional.of("the agent has not registered this host");
        }
    }

    /**
     * Removes it from the site.
     *
     * @return whether it is gone; the site refuses to delete a host until it is marked lost
     * @throws CallFailedException if the site refuses it for another reason
     */
    public boolean isRemoved() {
        AgentConfig config = configuration();
        try (BrokerClient broker = connect(config)) {
            var _ = broker.call(
                    HostServiceGrpc.getDeleteHostMethod(),
                    DeleteHostRequest.newBuilder()
                            // 'usher host leave' has asked already.
                            .setConfirm(true)
                            .setName("hosts/" + config.host().id())
                            .build());
            return true;
        } catch (CallFailedException e) {
            String reason = e.details().decisive().reason().orElse("");
            if (reason.equals("HOST_IS_UP")) {
                return false;
            }
            if (reason.equals("HOST_NOT_FOUND")) {
                return true;
            }
            throw e;
        }
    }
}
