package io.usher.node.api.error;

import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.decide.clone.Protection;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.state.BrokerView;
import io.usher.node.wire.Plural;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words the refusals whose way out depends on the state of their object. */
public record RefusalAdvice(BrokerView view, Refusal refusal) {
    private static final int MAX_NAMES = 3;
    private static final Set<RefusalReason> REASONS = Set.of(
            RefusalReason.POOL_IN_USE,
            RefusalReason.FOLDER_NOT_EMPTY,
            RefusalReason.HOST_IN_USE,
            RefusalReason.HOST_IS_UP,
            RefusalReason.HOST_FROM_TEMPLATE);

    public static boolean dependsOnState(Refusal refusal) {
        return REASONS.contains(refusal.reason());
    }

    /** Has the general message of its reason if the object has changed meanwhile. */
    public ApiException error() {
        Optional<ApiException> worded = switch (refusal.reason()) {
            case POOL_IN_USE -> view.pool(new PoolId(detail("pool"))).flatMap(this::poolInUse);
            case FOLDER_NOT_EMPTY -> folderNotEmpty(new FolderId(detail("folder")));
            default -> view.host(new HostId(detail("host"))).flatMap(this::ofHost);
        };
        return worded.orElseGet(() -> ApiException.of(refusal));
    }

    private Optional<ApiException> poolInUse(Pool pool) {
        List<Host> hosts = List.copyOf(view.hostsOf(pool.id()));
        List<Resource> resources = view.resources().stream()
                .filter(resource -> resource.settings().pools().contains(pool.id()))
                .toList();
        List<Schedule> schedules = view.schedules().stream()
                .filter(schedule -> schedule.settings().pool().equals(pool.id()))
                .toList();
        Steps steps = new Steps();
        resources.stream().findFirst().ifPresent(resource -> steps.run(withdrawal(resource, pool.id())));
        schedules.stream().findFirst().ifPresent(schedule -> steps.run("schedule delete " + schedule.id()));
        hosts.stream().filter(host -> !host.isFromTemplate()).findFirst().ifPresent(host -> steps.add(removal(host)));
        long single = hosts.stream().filter(host -> !host.isFromTemplate()).count();
        if (resources.size() > 1 || schedules.size() > 1 || single > 1) {
            steps.add("do the same for the others");
        }
        deleteClones(pool, hosts.stream().filter(Host::isFromTemplate).toList(), steps);
        String contents = listed(
                named(hosts, Host::id, "host"),
                named(resources, Resource::id, "resource"),
                named(schedules, Schedule::id, "schedule"));
        return worded("pool " + pool.id() + " has " + contents, steps);
    }

    private static String withdrawal(Resource resource, PoolId pool) {
        String others = resource.settings().pools().stream()
                .filter(other -> !other.equals(pool))
                .map(PoolId::value)
                .collect(Collectors.joining(","));
        return others.isEmpty()
                ? "resource delete " + resource.id()
                : "resource update " + resource.id() + " --pool " + others;
    }

    private static String removal(Host host) {
        return (host.isUp() ? silence(host) + ", then " : "") + "run 'usher host remove " + host.id() + "'";
    }

    private static String silence(Host host) {
        return (host.settings().agentlessAddress().isPresent() ? "shut down " : "stop the agent of ") + host.id()
                + " and wait until it is lost";
    }

    private void deleteClones(Pool pool, List<Host> clones, Steps steps) {
        if (pool.settings().powerPolicy().template().isPresent()) {
            steps.run("pool update " + pool.id() + " --no-template");
        }
        Optional<Host> kept = clones.stream()
                .filter(host ->
                        !host.isAbsent() && !Protection.fromDeletion(view, host).yieldsToPool())
                .findFirst();
        Optional<Host> bound = clones.stream()
                .filter(host ->
                        host.isAbsent() && view.bindings().find(host.id()).isPresent())
                .findFirst();
        bound.ifPresent(host -> steps.run("binding delete " + host.id()));
        if (kept.isPresent()) {
            steps.add("save the users' files on " + kept.get().id())
                    .add(Steps.toErase(view, kept.get()).toString());
        } else if (!clones.isEmpty() && pool.rollout().restored()) {
            steps.run("pool resume " + pool.id());
        }
        if (!clones.isEmpty()) {
            steps.add("wait until the pool has deleted its machines, which it does once they are empty");
        }
    }

    private Optional<ApiException> folderNotEmpty(FolderId id) {
        List<Folder> folders = view.folders().stream()
                .filter(folder -> folder.settings().parent().equals(Optional.of(id)))
                .toList();
        List<Resource> resources = view.resources().stream()
                .filter(resource -> resource.settings().folder().equals(Optional.of(id)))
                .toList();
        String contents = listed(named(folders, Folder::id, "folder"), named(resources, Resource::id, "resource"));
        return contents.isEmpty()
                ? Optional.empty()
                : worded(
                        "folder " + id + " has " + contents,
                        new Steps().add("remove its contents first, or move them and give them its access rules"));
    }

    private Optional<ApiException> ofHost(Host host) {
        String name = "host " + host.id();
        return switch (refusal.reason()) {
            case HOST_IN_USE -> worded(name + " is in use: " + detail("use"), toFree(host));
            case HOST_IS_UP ->
                worded(
                        name + " is up",
                        new Steps()
                                .add(
                                        host.isFromTemplate()
                                                ? "its pool adds and removes its hosts, so lower --max-machines"
                                                : silence(host)));
            // The core names only the first of several steps.
            default ->
                detail("advice").matches(".*(host reset'|binding delete'|pool resume').*") && !host.isAbsent()
                        ? worded(
                                name + " is created from the template of its pool: "
                                        + detail("advice").split("; ", 2)[0],
                                new Steps().add("to delete its machine with all files, " + Steps.toErase(view, host)))
                        : Optional.empty();
        };
    }

    private Steps toFree(Host host) {
        Steps steps = Steps.toEmpty(view, host);
        if (!steps.isEmpty()) {
            return host.isUp() ? new Steps().add("drain it and wait until it is empty, or " + steps) : steps;
        }
        return steps.add(host.status().load().logins() > 0 ? "ask that user to log out" : "try again in a minute");
    }

    private Optional<ApiException> worded(String cause, Steps steps) {
        return steps.isEmpty()
                ? Optional.empty()
                : Optional.of(ApiException.of(refusal).worded(cause, steps.toString()));
    }

    /** Such as "5 hosts (h1, h2, h3, …)"; empty for none. */
    private static <T> String named(List<T> objects, Function<T, Object> id, String thing) {
        String names =
                objects.stream().limit(MAX_NAMES).map(id).map(Object::toString).collect(Collectors.joining(", "));
        return objects.isEmpty()
                ? ""
                : Plural.of(objects.size(), thing) + " (" + names + (objects.size() > MAX_NAMES ? ", …)" : ")");
    }

    private static String listed(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    }

    private String detail(String key) {
        return refusal.details().stream()
                .filter(detail -> detail.key().equals(key))
                .findFirst()
                .orElseThrow()
                .value();
    }
}
