package io.usher.node.api.consequence;

import com.google.common.collect.Sets;
import io.usher.core.decide.common.FolderPath;
import io.usher.core.event.Event;
import io.usher.core.model.resource.Filter;
import io.usher.core.model.resource.FilterEffect;
import io.usher.core.model.resource.FilterRule;
import io.usher.core.model.resource.PoolBlocks;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.resource.Transfer;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.state.BrokerView;
import io.usher.proto.v1.Consequence.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Who gains or loses access: to resources, by their own rules and those of their folders, and through roles. */
record AccessEffects(Transition change, Findings found) {

    private static final Effect OPENED = Effect.grave(Kind.KIND_ACCESS_GAINED, "opens to everyone");
    private static final Effect MOVED_OUT =
            Effect.grave(Kind.KIND_ACCESS_GAINED, "no longer applies the access rules of a folder to");
    private static final Effect LIFTED =
            Effect.notice(Kind.KIND_ACCESS_GAINED, "lifts some access rules, but not all, from");
    private static final Effect ADMITTED = Effect.notice(Kind.KIND_ACCESS_GAINED, "adds access to");
    private static final Effect RESTRICTED = Effect.notice(Kind.KIND_ACCESS_LOST, "restricts who may use");
    private static final Effect EXCLUDED = Effect.notice(Kind.KIND_ACCESS_LOST, "removes access to");
    private static final Effect REVISED = Effect.notice(Kind.KIND_ACCESS_CHANGED, "changes who may use");
    private static final Effect WITHDRAWN = Effect.notice(Kind.KIND_ACCESS_LOST, "withdraws from all users");
    private static final Effect UNBLOCKED =
            Effect.grave(Kind.KIND_PROTECTION_WEAKENED, "allows transfers that were blocked in");
    private static final Effect BLOCKED_BY_POOL =
            Effect.notice(Kind.KIND_ACCESS_LOST, "blocks transfers, and so RDP clients, in");
    private static final Effect GRANTED = Effect.notice(Kind.KIND_ACCESS_GAINED, "grants roles");
    private static final Effect REVOKED = Effect.notice(Kind.KIND_ACCESS_LOST, "revokes roles");

    void find() {
        findBlocks();
        List<Resource> changed = change.events(Event.FolderChanged.class).isEmpty()
                ? changedResources()
                : List.copyOf(change.after().resources());
        changed.forEach(is -> change.before().resource(is.id()).ifPresent(was -> compare(was, is)));
        change.events(Event.ResourceDeleted.class).forEach(event -> add(WITHDRAWN, event.resource(), ""));
        change.events(Event.RoleGranted.class).forEach(event -> add(GRANTED, event.grant()));
        change.events(Event.RoleRevoked.class).forEach(event -> add(REVOKED, event.grant()));
    }

    private List<Resource> changedResources() {
        return change.events(Event.ResourceChanged.class).stream()
                .map(Event.ResourceChanged::resource)
                .toList();
    }

    /** A change to one resource can block or allow transfers in every resource of its pools. */
    private void findBlocks() {
        if (changedResources().isEmpty()
                && change.events(Event.ResourceDeleted.class).isEmpty()) {
            return;
        }
        PoolBlocks before = change.before().poolBlocks();
        PoolBlocks after = change.after().poolBlocks();
        for (Resource is :
                before.equals(after) ? changedResources() : change.after().resources()) {
            List<Transfer> blocked =
                    change.before().resource(is.id()).map(before::effective).orElse(List.of());
            if (!after.effective(is).containsAll(blocked)) {
                add(UNBLOCKED, is.id(), "");
            }
            after.inherited(is).stream()
                    .filter(block -> !blocked.contains(block.transfer()))
                    .findFirst()
                    .ifPresent(block -> add(
                            BLOCKED_BY_POOL,
                            is.id(),
                            " (shares pool " + block.pool() + " with " + block.source() + ")"));
        }
    }

    private void compare(Resource was, Resource is) {
        Map<String, Filter> before = filters(change.before(), was);
        Map<String, Filter> after = filters(change.after(), is);
        if (after.values().stream().noneMatch(AccessEffects::restricts)) {
            if (before.values().stream().anyMatch(AccessEffects::restricts)) {
                add(OPENED, is.id(), "");
            }
            return;
        }
        before.forEach((owner, filter) -> {
            if (restricts(filter) && !after.containsKey(owner) && !after.containsValue(filter)) {
                add(MOVED_OUT, is.id(), " (" + owner + ")");
            }
        });
        after.forEach((owner, filter) -> compare(is.id(), before.getOrDefault(owner, Filter.NONE), filter));
    }

    private void compare(ResourceId resource, Filter was, Filter is) {
        if (restricts(was) != restricts(is)) {
            add(restricts(is) ? RESTRICTED : LIFTED, resource, "");
        } else if (restricts(is) && !is.equals(was)) {
            Set<String> gained = favoured(is, was);
            Set<String> lost = favoured(was, is);
            if (!gained.isEmpty()) {
                add(ADMITTED, resource, " (" + Findings.firstOf(gained) + ")");
            }
            if (!lost.isEmpty()) {
                add(EXCLUDED, resource, " (" + Findings.firstOf(lost) + ")");
            }
            if (gained.isEmpty() && lost.isEmpty()) {
                add(REVISED, resource, "");
            }
        }
    }

    /** The users, groups and other objects that only the one filter allows, or only the other one denies. */
    private static Set<String> favoured(Filter one, Filter other) {
        return Sets.union(
                Sets.difference(objects(one, false), objects(other, false)),
                Sets.difference(objects(other, true), objects(one, true)));
    }

    private static Set<String> objects(Filter filter, boolean areDenied) {
        return filter.rules().stream()
                .flatMap(rule ->
                        rule.criteria().stream().filter(criterion -> criterion.restricts(rule.effect()) == areDenied))
                .flatMap(criterion -> criterion.objects().stream().map(object -> word(criterion.kind()) + " " + object))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The filters that a user has to pass, by the folder that has them; the resource's own under the empty name. */
    private static Map<String, Filter> filters(BrokerView view, Resource resource) {
        Map<String, Filter> filters =
                new TreeMap<>(Map.of("", resource.settings().filter()));
        FolderPath.to(view, resource.settings().folder())
                .folders()
                .forEach(folder ->
                        filters.put("folder " + folder.id(), folder.settings().filter()));
        return filters;
    }

    /** Whether anyone can be denied. A rule without criteria decides about everyone who gets that far. */
    private static boolean restricts(Filter filter) {
        return filter.rules().stream()
                        .filter(rule -> rule.effect() == FilterEffect.DENY
                                || rule.criteria().isEmpty())
                        .map(FilterRule::effect)
                        .findFirst()
                        .orElse(filter.otherwise())
                == FilterEffect.DENY;
    }

    private void add(Effect effect, ResourceId resource, String detail) {
        found.add(effect, "resources/" + resource, resource + detail);
    }

    private void add(Effect effect, RoleGrant grant) {
        String role = word(grant.role());
        found.add(effect, "roles/" + role + " " + grant.identity(), grant.identity() + " (" + role + ")");
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
