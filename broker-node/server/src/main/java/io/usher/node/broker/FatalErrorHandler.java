package io.usher.node.broker;

import io.usher.node.replication.FaultHandler;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a fatal error stops one broker or the whole process. Most faults end the process at once, because an
 * orderly close could wait for threads that are stuck. When a broker has lost its vote or its site, its runner decides,
 * since the process may run brokers of other sites. Thread-safe.
 */
final class FatalErrorHandler implements FaultHandler {

    private static final int FAULT = 70;
    private static final int NOT_OF_THE_SITE = 71;
    private static final Logger LOG = LoggerFactory.getLogger(FatalErrorHandler.class);

    private final Consumer<BrokerExit> runner;

    /** @param runner receives how this broker ends; must not block */
    FatalErrorHandler(Consumer<BrokerExit> runner) {
        this.runner = runner;
    }

    @Override
    public void halt(String what, Throwable cause) {
        LOG.error("halting: {}", what, cause);
        Runtime.getRuntime().halt(FAULT);
    }

    @Override
    public void lostItsVote() {
        runner.accept(new BrokerExit.Again("the other brokers report that it has no vote", true));
    }

    @Override
    public void diverged(String why) {
        notOfTheSite(why);
    }

    /** @param why in words for an operator */
    void notOfTheSite(String why) {
        LOG.error("ending: {}", why);
        runner.accept(new BrokerExit.Over());
    }

    /** Ends the process, since none of its brokers belongs to a site any more. */
    static void nothingLeft() {
        Runtime.getRuntime().halt(NOT_OF_THE_SITE);
    }
}
