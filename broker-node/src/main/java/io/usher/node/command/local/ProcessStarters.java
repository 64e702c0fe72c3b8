package io.usher.node.command.local;

import io.usher.node.agent.config.AgentConfig;
import io.usher.node.agent.process.AgentProcess;
import io.usher.node.broker.BrokerNode;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.gateway.config.GatewayConfig;
import io.usher.node.gateway.process.GatewayProcess;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/**
 * What works in this process and not over the API. The seam between the command line and the node.
 *
 * @param server runs brokers, each of another site
 * @param agent runs an agent
 * @param gateway runs a gateway
 * @param backups reads and restores backups
 */
public record ProcessStarters(
        Starter<List<ServerConfig>> server,
        Starter<AgentConfig> agent,
        Starter<GatewayConfig> gateway,
        Backups backups) {

    /**
     * Runs something until it is stopped.
     *
     * @param <C> its configuration
     */
    @FunctionalInterface
    public interface Starter<C> {

        /**
         * Returns when it has ended in good order. A signal to the process ends it.
         *
         * @throws Exception if it could not start, or ended because of a failure
         */
        void run(C config) throws Exception;
    }

    /** Implemented by the root command. */
    public interface Provider {
        ProcessStarters starters();
    }

    /** Returns the starters of a command, which it gets from the root command. */
    static ProcessStarters of(CommandSpec command) {
        return ((Provider) command.root().userObject()).starters();
    }

    public static ProcessStarters ofThisBuild() {
        return new ProcessStarters(BrokerNode::run, AgentProcess::run, GatewayProcess::run, Backups.ofThisBuild());
    }
}
