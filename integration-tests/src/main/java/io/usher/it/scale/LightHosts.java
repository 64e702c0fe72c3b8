package io.usher.it.scale;

import io.grpc.ManagedChannel;
import io.usher.it.client.Endpoint;
import io.usher.node.agent.AgentSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** The hosts of a site, each with a connection of its own. They ping and send inventories, each at its own times. */
final class LightHosts implements AutoCloseable {

    /** A quarter of the lease that the site is given, as brokers ask of thousands of agents. */
    static final Duration PING_INTERVAL = Duration.ofSeconds(5);

    private static final String PREFIX = "host-";
    private static final int AT_A_TIME = 256;
    /** Brokers that are seconds old register only about 60 hosts a second, so a full window would time out. */
    private static final int AT_A_TIME_WHEN_COLD = 32;

    private static final int INVENTORIES_AT_A_TIME = 32;
    private static final int ARRIVALS_AT_A_TIME = 1_024;

    private final List<LightHost> hosts = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Recorder pingWaits = new Recorder(2);
    private final CompletableFuture<Void> failed = new CompletableFuture<>();
    private int inRoutine;

    /** Registers more hosts, with these brokers in turn, until there are so many. */
    void growTo(int count, List<Endpoint> brokers) throws InterruptedException {
        Window.run(count - hosts.size(), hosts.isEmpty() ? AT_A_TIME_WHEN_COLD : AT_A_TIME, ignored -> {
            ManagedChannel channel = ScaleSite.connect(brokers.get(hosts.size() % brokers.size()));
            LightHost host = new LightHost(PREFIX + hosts.size(), channel);
            channels.add(channel);
            hosts.add(host);
            return host.register().thenCompose(registered -> host.sendInventory());
        });
    }

    /** The hosts that have registered since the last call begin to ping and to repeat their inventories. */
    void beginRoutine() {
        for (LightHost host : hosts.subList(inRoutine, hosts.size())) {
            repeat(PING_INTERVAL, () -> ping(host));
            repeat(AgentSettings.Timing.DEFAULT.inventory(), host::sendInventory);
        }
        inRoutine = hosts.size();
    }

    private CompletionStage<Void> ping(LightHost host) {
        long begin = System.nanoTime();
        return host.ping().thenRun(() -> pingWaits.recordValue(System.nanoTime() - begin));
    }

    private void repeat(Duration interval, Supplier<CompletionStage<Void>> message) {
        Runnable send = () -> message.get().whenComplete((answer, failure) -> {
            if (failure != null) {
                failed.completeExceptionally(failure);
            }
        });
        long first = ThreadLocalRandom.current().nextLong(interval.toNanos());
        var _ = timer.scheduleAtFixedRate(send, first, interval.toNanos(), TimeUnit.NANOSECONDS);
    }

    int count() {
        return hosts.size();
    }

    /** Returns the nanoseconds that the pings since the last call took; throws if a host has ever met an error. */
    Histogram pingWaits() {
        requireNoError();
        return pingWaits.getIntervalHistogram();
    }

    void requireNoError() {
        if (failed.isDone()) {
            failed.join();
        }
    }

    /** The users arrive at their hosts. */
    void admit(List<NewUsers.Seated> users) throws InterruptedException {
        Window.run(users.size(), ARRIVALS_AT_A_TIME, number -> {
            NewUsers.Seated seated = users.get(number);
            String name = seated.assignment().getHost();
            return hosts.get(Integer.parseInt(name.substring(name.indexOf(PREFIX) + PREFIX.length())))
                    .admit(seated.user(), seated.assignment());
        });
    }

    /** Every host sends a message now. */
    void all(Function<LightHost, CompletionStage<Void>> message) throws InterruptedException {
        Window.run(hosts.size(), INVENTORIES_AT_A_TIME, number -> message.apply(hosts.get(number)));
    }

    /** Returns how often a host had to repeat a message that a broker could not answer in time. */
    int repetitions() {
        return hosts.stream().mapToInt(LightHost::repetitions).sum();
    }

    /** Returns the number of users on the fullest host. */
    int maxSessions() {
        return hosts.stream().mapToInt(LightHost::sessions).max().orElse(0);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
