package io.usher.node.api.power;

import com.google.common.collect.Comparators;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.Machine;
import io.usher.core.model.power.TemplateVersion;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.api.mapping.Names;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.DriverSettings;
import io.usher.node.power.clone.CloneDriver;
import io.usher.node.power.clone.Mark;
import io.usher.node.process.DaemonThreads;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.CheckTemplateRequest;
import io.usher.proto.v1.CheckTemplateResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Tries a template with this broker's driver, and looks for machines that the site has lost track of. Thread-safe. */
public final class TemplateChecks {
    private static final int MAX_RUNNING = 2;
    private static final int MAX_PROBLEMS = 20;

    private final Calls calls;
    private final Semaphore running = new Semaphore(MAX_RUNNING);

    public TemplateChecks(Calls calls) {
        this.calls = calls;
    }

    /** @param machines of all hosts */
    private record Known(String site, Optional<Pool> pool, Set<Machine> machines) {
        static Known of(BrokerView view, PoolId pool) {
            return new Known(
                    view.site().map(site -> site.id().value()).orElse(""),
                    view.pool(pool),
                    view.hosts().stream()
                            .flatMap(host -> host.machine().stream())
                            .collect(Collectors.toSet()));
        }
    }

    /** @param marked the machines with this site's mark that were not known before the driver was asked */
    private record Result(List<String> problems, List<String> marked) {}

    public CompletionStage<CheckTemplateResponse> check(Call call, CheckTemplateRequest request) {
        FieldChecks checks = new FieldChecks();
        Supplier<PoolId> pool = checks.check("name", () -> Names.pool(request.getName()));
        Optional<Machine> given =
                checks.required("template", () -> Names.optional(request.getTemplate(), Machine::new));
        PoolId id = pool.get();
        return call.read(Freshness.LINEARIZABLE, view -> Known.of(view, id)).thenCompose(before -> {
            Machine template = template(before.value(), id, given);
            // The pool may have begun a clone meanwhile.
            return begin(call, before.value(), template)
                    .thenCompose(result -> call.read(Freshness.LINEARIZABLE, view -> Known.of(view, id))
                            .thenApply(after -> response(template, result, after.value())
                                    .setHeader(call.header(after))
                                    .build()));
        });
    }

    /** A pool whose template was removed may still have machines from it. */
    private static Machine template(Known known, PoolId id, Optional<Machine> given) {
        Pool pool =
                known.pool().orElseThrow(() -> ApiException.of(Refusal.of(RefusalReason.POOL_NOT_FOUND, "pool", id)));
        return given.or(() -> pool.settings().powerPolicy().template())
                .or(() -> pool.rollout().rollback().map(TemplateVersion::template))
                .orElseThrow(() -> InvalidFieldsException.of("template", "must be DRIVER:ID, since the pool has none"));
    }

    private static CheckTemplateResponse.Builder response(Machine template, Result result, Known known) {
        Set<String> machines = known.machines().stream().map(Machine::value).collect(Collectors.toSet());
        return CheckTemplateResponse.newBuilder()
                .setTemplate(template.value())
                .addAllProblems(result.problems().stream()
                        .distinct()
                        .limit(MAX_PROBLEMS)
                        .toList())
                .addAllUnknownMachines(result.marked().stream()
                        .filter(machine -> !machines.contains(machine))
                        .toList());
    }

    /** Drivers block, so each check has a thread of its own. */
    private CompletionStage<Result> begin(Call call, Known known, Machine template) {
        FieldChecks checks = new FieldChecks();
        DriverSettings settings = checks.required("template", () -> PowerCalls.requireDriver(template, calls));
        CloneDriver driver = checks.required("template", () -> PowerCalls.requireCloning(settings));
        // Leaves time to answer.
        Duration time = Comparators.min(
                settings.timeout(), call.deadline().remaining().multipliedBy(4).dividedBy(5));
        DriverCall driverCall = DriverCall.within(
                time, template.id(), known.pool().orElseThrow().id().value());
        if (!running.tryAcquire()) {
            return CompletableFuture.completedStage(
                    new Result(List.of("other checks are running; try again"), List.of()));
        }
        return CompletableFuture.supplyAsync(
                        () -> run(driver, driverCall, known, template),
                        work -> DaemonThreads.start("template-check", work))
                .whenComplete((result, failure) -> running.release());
    }

    /** The list comes first, since it matters also if the template is gone. */
    private static Result run(CloneDriver driver, DriverCall call, Known known, Machine template) {
        Set<String> ids = known.machines().stream()
                .filter(machine -> machine.driver().equals(template.driver()))
                .map(Machine::id)
                .collect(Collectors.toSet());
        List<String> problems = new ArrayList<>();
        List<String> marked = new ArrayList<>();
        try {
            driver.list(call, ids).forEach((id, mark) -> {
                if (!ids.contains(id) && Mark.isOfSite(mark, known.site())) {
                    marked.add(template.driver() + ":" + id);
                }
            });
            problems.addAll(driver.check(
                    call, known.pool().orElseThrow().settings().dedication().isOn()));
        } catch (DriverException e) {
            problems.add(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            problems.add("the check was interrupted");
        }
        return new Result(problems, marked);
    }
}
