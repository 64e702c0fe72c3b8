package io.usher.node.command.leave;

import io.usher.client.CallFailedException;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.command.setup.MachineClient;
import io.usher.node.command.setup.MachineFolders;
import io.usher.node.command.setup.MachineFolders.Service;
import io.usher.node.command.setup.PresentConfiguration;
import io.usher.node.command.setup.SetupStep;
import io.usher.node.command.setup.StepDeadline;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.pki.Holder;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.wire.KnownBrokersFile;
import io.usher.proto.v1.Consequence;
import io.usher.proto.v1.GatewayServiceGrpc;
import io.usher.proto.v1.RemoveGatewayRequest;
import java.util.Optional;

/** Has the site remove this gateway and revoke its certificate. Leaves that to an administrator if it cannot ask. */
final class RemovedGateway implements SetupStep {

    private final TlsDirectory keys;
    private final Optional<GatewayConfig> config;
    private final String name;
    private Optional<String> left = Optional.empty();

    RemovedGateway(MachineFolders folders) {
        this.keys = new TlsDirectory(folders.certificates(Service.GATEWAY));
        this.config = PresentConfiguration.ofGateway(folders);
        this.name = config.flatMap(GatewayConfig::tls)
                .flatMap(tls -> Holder.nameIn(tls.files().certificate()))
                .or(() -> Holder.nameIn(keys.clientCertificate()))
                .or(() -> config.map(GatewayConfig::name))
                .orElse("NAME");
    }

    @Override
    public String what() {
        return "remove gateway " + name + " from the site, which revokes its certificate";
    }

    @Override
    public boolean isDone() {
        return false;
    }

    @Override
    public void run() {
        if (config.isEmpty()) {
            leaveToAdministrator("the gateway's configuration or certificates cannot be read");
            return;
        }
        StepDeadline deadline = new StepDeadline();
        while (isStillUp(config.get())) {
            if (deadline.isOver()) {
                throw new CommandFailedException(
                        ExitCode.PARTLY_DONE,
                        "cannot remove gateway " + name,
                        "the site still reports it as up",
                        "stop it, and run the command again");
            }
            deadline.pause();
        }
    }

    /** Tries to remove it. */
    private boolean isStillUp(GatewayConfig known) {
        try (BrokerClient broker = MachineClient.connect(known.tls(), known.brokers(), KnownBrokersFile.in(keys))) {
            remove(broker);
        } catch (CallFailedException e) {
            String reason = e.details().decisive().reason().orElse("no connection");
            if (reason.equals("GATEWAY_IS_UP")) {
                return true;
            }
            if (reason.equals("GATEWAY_NOT_FOUND")) {
                leaveRevocation();
            } else if (reason.equals("UNAUTHENTICATED")) {
                left = Optional.of("the site refuses its key already; if 'usher gateway list' still shows it, have an"
                        + " administrator run 'usher gateway remove " + name + "'");
            } else {
                leaveToAdministrator(
                        (e.isTransient() ? "no broker serves this gateway" : "the site refuses") + " (" + reason + ")");
            }
        } catch (CommandFailedException e) {
            leaveToAdministrator("the gateway's certificates cannot be used");
        }
        return false;
    }

    /**
     * Only a dry run says whether the site revokes: it does not with another CA, or before its upgrade has finished.
     */
    private void remove(BrokerClient broker) {
        RemoveGatewayRequest request =
                RemoveGatewayRequest.newBuilder().setName("gateways/" + name).build();
        boolean revokes = broker
                .asDryRun()
                .call(GatewayServiceGrpc.getRemoveGatewayMethod(), request)
                .getHeader()
                .getConsequencesList()
                .stream()
                .anyMatch(consequence -> consequence.getKind() == Consequence.Kind.KIND_ACCESS_LOST);
        var _ = broker.call(GatewayServiceGrpc.getRemoveGatewayMethod(), request);
        if (!revokes) {
            leaveRevocation();
        }
    }

    private void leaveRevocation() {
        left = Optional.of("the site no longer lists it, but its key stays valid until an administrator runs 'usher"
                + " certificate revoke gateway " + name + "', or revokes it at the CA that issued it");
    }

    private void leaveToAdministrator(String why) {
        left = Optional.of(why + "; if the site still exists, the key stays valid until an administrator runs 'usher"
                + " gateway remove " + name + "'");
    }

    @Override
    public Optional<String> leftToDo() {
        return left;
    }
}
