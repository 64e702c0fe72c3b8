package io.usher.core.decide.upgrade;

import io.usher.core.decide.common.FolderPath;
import io.usher.core.decide.upgrade.AccessChange.Kind;
import io.usher.core.model.resource.CriterionKind;
import io.usher.core.model.resource.Filter;
import io.usher.core.model.resource.FilterFacts;
import io.usher.core.model.resource.FilterFacts.Requester;
import io.usher.core.model.resource.FilterRule;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.PoolBlocks;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.session.ClientInfo;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the rules that refuse more once unknown facts count against a user, and the blocks that spread in a pool. */
record StricterRules(BrokerView view) {

    private static final int MAX_NAMED = 5;

    /** The people are examples, so a large site is not searched to the end. */
    private static final int MAX_SEARCHED = 2_000;

    Stream<AccessChange> blocks() {
        PoolBlocks blocks = PoolBlocks.of(view.blockingResources());
        return view.resources().stream()
                .flatMap(resource -> blocks.inherited(resource).stream()
                        .limit(1)
                        .map(block -> new AccessChange(
                                Kind.POOL_BLOCK,
                                resource.id().value(),
                                block.source().value())));
    }

    /** @param kind {@link Kind#UNKNOWN_GROUPS} or {@link Kind#UNKNOWN_CLIENT} */
    Stream<AccessChange> rules(Kind kind) {
        return Stream.concat(
                view.folders().stream()
                        .flatMap(folder -> rules(
                                kind,
                                "folder " + folder.id(),
                                folder.settings().filter(),
                                resource -> isIn(resource, folder))),
                view.resources().stream()
                        .flatMap(resource -> rules(
                                kind,
                                "resource " + resource.id(),
                                resource.settings().filter(),
                                other -> other.id().equals(resource.id()))));
    }

    private boolean isIn(Resource resource, Folder folder) {
        return FolderPath.to(view, resource.settings().folder()).passes(folder.id());
    }

    private Stream<AccessChange> rules(Kind kind, String owner, Filter filter, Predicate<Resource> isCovered) {
        List<CriterionKind> facts = kind == Kind.UNKNOWN_GROUPS
                ? List.of(CriterionKind.GROUP)
                : List.of(CriterionKind.CLIENT_NAME, CriterionKind.CLIENT_OS);
        return filter.rules().stream()
                .filter(rule -> rule.criteria().stream()
                        .anyMatch(criterion -> facts.contains(criterion.kind()) && criterion.restricts(rule.effect())))
                .map(rule -> new AccessChange(kind, rule.id() + " of " + owner, people(kind, rule, isCovered)));
    }

    /** Some users about whom the rule now decides otherwise. */
    private String people(Kind kind, FilterRule rule, Predicate<Resource> isCovered) {
        Stream<Requester> ofSessions = view.sessions().stream()
                .limit(MAX_SEARCHED)
                .filter(session -> session.resource()
                        .flatMap(view::resource)
                        .filter(isCovered)
                        .isPresent())
                .map(this::requester);
        Stream<Requester> withoutClaim = view.security().signIns().all().stream()
                .limit(kind == Kind.UNKNOWN_GROUPS ? MAX_SEARCHED : 0)
                .filter(StricterRules::mayLackClaim)
                .map(signIn -> new Requester(signIn.user(), List.of(), ClientInfo.UNKNOWN, true, List.of()));
        return Stream.concat(ofSessions, withoutClaim)
                .filter(requester -> kind != Kind.UNKNOWN_GROUPS || requester.groupsUnknown())
                .filter(requester -> matches(rule, requester, true) != matches(rule, requester, false))
                .map(requester -> requester.user().value())
                .distinct()
                .limit(MAX_NAMED)
                .collect(Collectors.joining(", "));
    }

    /** A sign-in from before the upgrade does not say whether an empty claim was sent, or none. */
    private static boolean mayLackClaim(SignIn signIn) {
        return signIn.claims().method() == SignInMethod.OPENID_CONNECT
                && signIn.claims().groups().isEmpty();
    }

    private Requester requester(Session session) {
        Optional<KnownGroups> known =
                view.security().knownGroups().of(session.user()).stream().reduce((earlier, later) -> later);
        return new Requester(
                session.user(),
                known.map(KnownGroups::groups).orElse(List.of()),
                session.client(),
                known.isEmpty(),
                List.of());
    }

    private boolean matches(FilterRule rule, Requester requester, boolean unknownDenies) {
        FilterFacts now = view.factsOf(requester, view.now());
        FilterFacts facts =
                new FilterFacts(now.formerNames(), now.groups(), requester, now.now(), now.names(), unknownDenies);
        return rule.criteria().stream().allMatch(criterion -> criterion.isMetBy(facts, rule.effect()));
    }
}
