package io.usher.node.api.siteconfig;

import io.usher.core.model.broker.BrokerId;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.membership.OtherBrokers;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.Problem;
import io.usher.node.process.DaemonThreads;
import io.usher.node.replication.Deadline;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.wire.ConditionMessages;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.SiteConfigMachine;
import io.usher.proto.v1.SiteConfigTestResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports and tests the sections of the site's configuration that brokers use themselves. Thread-safe. */
public final class BrokerSections {

    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_RUNNING_TESTS = 4;

    private final String machine;
    private final ConfigHooks hooks;
    private final Map<String, SiteConfigMachine> unfollowed = new ConcurrentSkipListMap<>();
    private final Semaphore tests = new Semaphore(MAX_RUNNING_TESTS);

    /**
     * One step of a test.
     *
     * @param problem the cause and what to do, without secrets; empty if the step succeeded
     * @param detail only for the administrator who runs a test, since it may quote a server; empty for none
     */
    public record Step(String title, Optional<String> problem, String detail) {

        public static Step passed(String title) {
            return new Step(title, Optional.empty(), "");
        }

        public static Step failed(String title, String problem) {
            return new Step(title, Optional.of(problem), "");
        }
    }

    public BrokerSections(BrokerId self, ConfigHooks hooks, OtherBrokers others) {
        this.machine = Names.of(self);
        this.hooks = hooks;
        hooks.addMachines(call -> ofAll(others));
    }

    /** Records that this broker's own configuration takes precedence. */
    public void overridden(ConfigSection section, String detail) {
        put(section, SiteConfigMachine.State.STATE_OVERRIDDEN, detail);
    }

    /** Records why this broker cannot apply a section. */
    public void failed(ConfigSection section, String problem) {
        put(section, SiteConfigMachine.State.STATE_FAILED, problem);
    }

    /** Records that this broker has applied a section. */
    public void applied(ConfigSection section) {
        unfollowed.remove(section.id());
    }

    private void put(ConfigSection section, SiteConfigMachine.State state, String detail) {
        unfollowed.put(
                section.id(),
                SiteConfigMachine.newBuilder()
                        .setMachine(machine)
                        .setSection(section.id())
                        .setState(state)
                        .setDetail(detail)
                        .build());
    }

    /** Adds the sections that this broker does not follow to its status, and a warning for each failure. */
    public void addTo(BrokerStatus.Builder status) {
        for (SiteConfigMachine section : unfollowed.values()) {
            status.getUnfollowedSectionsBuilder().addSections(section);
            if (section.getState() == SiteConfigMachine.State.STATE_FAILED) {
                status.addWarnings(section.getDetail())
                        .addConditions(ConditionMessages.toProto(
                                ConditionType.SETTINGS_NOT_APPLIED.of(machine, new Problem(section.getDetail(), ""))));
            }
        }
    }

    /** Leaves out brokers that do not answer: the cluster status names those. */
    private CompletionStage<List<SiteConfigMachine>> ofAll(OtherBrokers others) {
        CompletionStage<Stream<SiteConfigMachine>> all =
                CompletableFuture.completedFuture(unfollowed.values().stream());
        for (BrokerId other : others.known().keySet()) {
            all = all.thenCombine(
                    others.ask(other, Deadline.after(PEER_TIMEOUT))
                            .thenApply(status -> status.getUnfollowedSections().getSectionsList().stream())
                            .exceptionally(silence -> Stream.empty()),
                    Stream::concat);
        }
        return all.thenApply(Stream::toList);
    }

    /** Registers a test that runs on the broker that is asked. It may block for a limited time. */
    public void addTest(ConfigSection section, Function<ConfigValues, List<Step>> test) {
        hooks.addTest(section.id(), (call, candidate, user) -> {
            if (!tests.tryAcquire()) {
                return CompletableFuture.completedFuture(
                        result(List.of(Step.failed("Start the test", "too many tests are running; try again"))));
            }
            return CompletableFuture.supplyAsync(
                            () -> result(test.apply(candidate)), task -> DaemonThreads.start("config-test", task))
                    .whenComplete((done, failure) -> tests.release());
        });
    }

    private List<SiteConfigTestResult> result(List<Step> steps) {
        SiteConfigTestResult.Builder result = SiteConfigTestResult.newBuilder().setMachine(machine);
        for (Step step : steps) {
            result.addStepsBuilder()
                    .setTitle(step.title())
                    .setFailed(step.problem().isPresent())
                    .setDetail(Stream.concat(step.problem().stream(), Stream.of(step.detail()))
                            .filter(text -> !text.isEmpty())
                            .collect(Collectors.joining("; ")));
        }
        return List.of(result.build());
    }
}
