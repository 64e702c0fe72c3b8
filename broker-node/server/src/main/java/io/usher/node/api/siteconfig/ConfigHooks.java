package io.usher.node.api.siteconfig;

import io.usher.node.api.call.Call;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.proto.v1.SiteConfigMachine;
import io.usher.proto.v1.SiteConfigTestResult;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;

/** What other parts of a broker add to the sections of the configuration. Thread-safe. */
public final class ConfigHooks {
    private final Map<String, SectionTest> tests = new ConcurrentHashMap<>();
    private final List<Function<Call, CompletionStage<List<SiteConfigMachine>>>> sources = new CopyOnWriteArrayList<>();

    /** Tests a section on the machines that use it, without blocking. */
    public interface SectionTest {
        /**
         * Returns a result for each machine. A server that fails is a failed step, not an exception.
         *
         * @param candidate the validated values of the section, with its secrets
         * @param user a user to look up; may be empty
         */
        CompletionStage<List<SiteConfigTestResult>> run(Call call, ConfigValues candidate, String user);
    }

    /** Registers the test of a section. */
    public void addTest(String section, SectionTest test) {
        tests.put(section, test);
    }

    /** Registers a source of machines that override a section, or have failed to apply one. */
    public void addMachines(Function<Call, CompletionStage<List<SiteConfigMachine>>> source) {
        sources.add(source);
    }

    Optional<SectionTest> test(String section) {
        return Optional.ofNullable(tests.get(section));
    }

    CompletionStage<List<SiteConfigMachine>> machines(Call call) {
        CompletionStage<Stream<SiteConfigMachine>> all = CompletableFuture.completedFuture(Stream.empty());
        for (var source : sources) {
            all = all.thenCombine(source.apply(call), (some, more) -> Stream.concat(some, more.stream()));
        }
        return all.thenApply(machines -> machines.sorted(Comparator.comparing(SiteConfigMachine::getMachine))
                .toList());
    }
}
