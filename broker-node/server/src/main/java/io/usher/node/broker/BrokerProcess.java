package io.usher.node.broker;

import io.usher.core.model.broker.SiteId;
import io.usher.node.api.server.ApiPort;
import io.usher.node.api.warmup.BrokerWarmUp;
import io.usher.node.broker.config.ServerConfig;
import io.usher.node.process.DaemonThreads;
import io.usher.node.process.EventLoops;
import io.usher.node.process.WarmUp;
import io.usher.node.replication.codec.LogFormat;
import io.usher.node.wire.Plural;
import io.usher.node.wire.ServiceManager;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process that runs one broker, or several brokers of different sites. Each broker restarts by itself, and the
 * removal of one from its site leaves the others running. A fatal fault or a failed start ends them all.
 */
final class BrokerProcess {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerProcess.class);

    private final SharedResources common;
    private final List<BrokerRunner> runners;

    BrokerProcess(List<ServerConfig> configs) {
        // Takes a tenth of a second, and is needed once the storage is open.
        DaemonThreads.start("log-format", BrokerProcess::loadLogFormat);
        EventLoops.onePerProcessor();
        common = SharedResources.of(configs);
        runners =
                configs.stream().map(config -> new BrokerRunner(config, common)).toList();
    }

    private static void loadLogFormat() {
        try {
            LogFormat.load();
        } catch (ExceptionInInitializerError e) {
            new FatalErrorHandler(exit -> {}).halt("the core's records do not match the messages of the log", e);
        }
    }

    /**
     * Runs the brokers until a signal ends the process. They start in parallel, since one may wait for other machines,
     * which may wait for another broker of this process.
     *
     * @throws IOException when one cannot start, or start again; says what to do
     */
    void run() throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::end, "broker-end"));
        CompletableFuture<Void> failed = new CompletableFuture<>();
        AtomicInteger beginning = new AtomicInteger(runners.size());
        AtomicInteger left = new AtomicInteger(runners.size());
        for (BrokerRunner runner : runners) {
            DaemonThreads.start("broker-of-" + runner.site(), () -> {
                try {
                    runner.begin();
                    if (beginning.decrementAndGet() == 0) {
                        ServiceManager.ready("serves " + Plural.of(runners.size(), "site"));
                        WarmUp.start(BrokerWarmUp::new);
                    }
                    goOn(runner, left);
                } catch (IOException | InterruptedException | RuntimeException e) {
                    failed.completeExceptionally(e);
                }
            });
        }
        try {
            awaitFailure(failed);
        } catch (IOException | RuntimeException e) {
            end();
            throw e;
        }
    }

    private void goOn(BrokerRunner runner, AtomicInteger left) throws IOException, InterruptedException {
        runner.goOn();
        // The last broker is not shut down gracefully: it could wait for a site that has removed it.
        if (left.decrementAndGet() == 0) {
            FatalErrorHandler.nothingLeft();
        }
        runner.end();
        // The log levels that a site has set hold only while its broker runs here.
        common.logging().leave(new SiteId(runner.site()));
        LOG.warn(
                "site {} is no longer served here; remove its configuration file from the command line", runner.site());
    }

    private static void awaitFailure(CompletableFuture<Void> failed) throws IOException, InterruptedException {
        try {
            failed.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException("a broker stopped unexpectedly", e.getCause());
        }
    }

    /** Hands over first: clients that move to other brokers at the same time would slow the election down. */
    private void end() {
        inParallel(BrokerRunner::resign);
        common.ports().values().forEach(ApiPort::beginStop);
        inParallel(BrokerRunner::end);
    }

    /** Each broker waits for other machines, or for its calls. */
    private void inParallel(Consumer<BrokerRunner> step) {
        List<Thread> ends = new ArrayList<>();
        runners.forEach(runner -> ends.add(DaemonThreads.start("end-of-" + runner.site(), () -> step.accept(runner))));
        for (Thread thread : ends) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
