package io.usher.core.decide.assignment;

import io.usher.core.decide.common.FolderPath;
import io.usher.core.model.host.HostId;
import io.usher.core.model.resource.Filter;
import io.usher.core.model.resource.FilterEffect;
import io.usher.core.model.resource.FilterFacts;
import io.usher.core.model.resource.FilterFinding;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.FolderId;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.state.BrokerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The access of a client to a resource. The strictest state of the resource and the folders around it applies. Every
 * filter on the path from the outermost folder to the resource has to admit the client; the first refusal is final.
 *
 * @param state the effective one
 * @param stateOf the folder whose state it is, the outermost of the strictest; empty for the resource's own
 * @param maintenanceMessage of the resource in maintenance, otherwise of the nearest such folder
 * @param findings results of the filters, the outermost first; without those that have no rules and admit every user
 */
public record Access(
        ResourceState state, Optional<FolderId> stateOf, String maintenanceMessage, List<FilterFinding> findings) {

    public Access {
        findings = List.copyOf(findings);
    }

    /** Determines the access of a client. */
    public static Access of(BrokerView view, Resource resource, FilterFacts facts) {
        List<Folder> folders = FolderPath.to(view, resource.settings().folder()).folders();
        List<FilterFinding> findings = new ArrayList<>();
        for (Folder folder : folders) {
            if (!isLetIn(findings)) {
                break;
            }
            ask(folder.settings().filter(), Optional.of(folder.id()), facts, findings);
        }
        if (isLetIn(findings)) {
            ask(resource.settings().filter(), Optional.empty(), facts, findings);
        }
        ResourceState state = state(resource, folders);
        return new Access(state, owner(resource, folders, state), message(resource, folders), findings);
    }

    /** The effective state of a resource, the same for every user. */
    public static ResourceState effectiveState(BrokerView view, Resource resource) {
        return state(resource, FolderPath.to(view, resource.settings().folder()).folders());
    }

    /**
     * Whether a resource has rules that the groups reported by a host must not satisfy: on a strict site a host vouches
     * only within its pool.
     */
    public static boolean distrustsGroups(BrokerView view, Resource resource, Optional<HostId> reporter) {
        if (reporter.isEmpty() || !view.securitySettings().strict()) {
            return false;
        }
        boolean isOwnPool = view.host(reporter.get())
                .filter(host -> resource.settings().pools().contains(host.pool()))
                .isPresent();
        boolean hasRules = !resource.settings().filter().equals(Filter.NONE)
                || FolderPath.to(view, resource.settings().folder()).folders().stream()
                        .anyMatch(folder -> !folder.settings().filter().equals(Filter.NONE));
        return hasRules && !isOwnPool;
    }

    /** Whether every filter admits the client. */
    public boolean isAllowed() {
        return isLetIn(findings);
    }

    private static boolean isLetIn(List<FilterFinding> findings) {
        // Filters after a refusal are not evaluated, so only the last finding can be one.
        return findings.isEmpty() || findings.get(findings.size() - 1).effect() == FilterEffect.ALLOW;
    }

    private static void ask(Filter filter, Optional<FolderId> folder, FilterFacts facts, List<FilterFinding> findings) {
        if (!filter.equals(Filter.NONE)) {
            findings.add(filter.findingFor(facts, folder));
        }
    }

    private static ResourceState state(Resource resource, List<Folder> folders) {
        ResourceState state = resource.settings().state();
        for (Folder folder : folders) {
            state = stricter(state, folder.settings().state());
        }
        return state;
    }

    private static ResourceState stricter(ResourceState one, ResourceState other) {
        if (one == ResourceState.DISABLED || other == ResourceState.DISABLED) {
            return ResourceState.DISABLED;
        }
        return one == ResourceState.MAINTENANCE ? one : other;
    }

    private static Optional<FolderId> owner(Resource resource, List<Folder> folders, ResourceState state) {
        return resource.settings().state() == state
                ? Optional.empty()
                : folders.stream()
                        .filter(folder -> folder.settings().state() == state)
                        .map(Folder::id)
                        .findFirst();
    }

    private static String message(Resource resource, List<Folder> folders) {
        if (resource.settings().state() == ResourceState.MAINTENANCE) {
            return resource.settings().maintenanceMessage();
        }
        String message = "";
        for (Folder folder : folders) {
            if (folder.settings().state() == ResourceState.MAINTENANCE) {
                message = folder.settings().maintenanceMessage();
            }
        }
        return message;
    }
}
