package io.usher.node.api.agent;

import io.usher.core.decide.common.FolderPath;
import io.usher.core.model.factor.SecondFactorPolicy;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.resource.Criterion;
import io.usher.core.model.resource.CriterionKind;
import io.usher.core.model.resource.Filter;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserDomains;
import io.usher.core.model.session.SessionId;
import io.usher.core.state.BrokerView;
import io.usher.proto.v1.ConnectResponse.RedeemResult;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells an agent whose desktop the bearer of a ticket may reach. */
final class TicketOwners {
    /** Microsoft's clients send nine characters of a name. A gateway appends an address to tell such clients apart. */
    private static final Pattern MAYBE_CUT = Pattern.compile("([^~]{9})(~.+)?");

    private static final NameForm WITHOUT_DOMAIN = new NameForm(false, UserDomains.DROPPED);

    private TicketOwners() {}

    /** Adds the owner check to the answer that admits a user. */
    static RedeemResult withCheck(RedeemResult admitted, SessionId session, BrokerView view, HostId host) {

        Matcher name = MAYBE_CUT.matcher(admitted.getUser());
        boolean mayBeLonger =
                name.matches() && !needsSecondFactor(session, view) && !areToldApart(name.group(1), view, host);
        return admitted.toBuilder()
                .setCheckOwner(true)
                .setOwnerPrefix(mayBeLonger ? name.group(1) : "")
                .build();
    }

    /** Such a user has signed in under the whole name, and the second factor is that user's alone. */
    private static boolean needsSecondFactor(SessionId session, BrokerView view) {
        SecondFactorPolicy policy = view.securitySettings().secondFactor();
        return policy.required()
                && view.session(session)
                        .filter(found -> policy.exempts(found.client().address()))
                        .isEmpty();
    }

    /**
     * Whether a rule may treat users whose names begin alike differently. Then a denied user could get in by sending
     * the beginning of her name. All resources of the pool count, since they share the user's session on the host.
     */
    private static boolean areToldApart(String prefix, BrokerView view, HostId host) {
        Optional<PoolId> pool = view.host(host).map(Host::pool);
        return view.resources().stream()
                .filter(resource ->
                        pool.map(resource.settings().pools()::contains).orElse(true))
                .flatMap(resource -> filters(resource, view))
                .flatMap(filter -> filter.rules().stream())
                .flatMap(rule -> rule.criteria().stream())
                .anyMatch(criterion -> mayConcern(criterion, prefix));
    }

    private static Stream<Filter> filters(Resource resource, BrokerView view) {
        return Stream.concat(
                Stream.of(resource.settings().filter()),
                FolderPath.to(view, resource.settings().folder()).folders().stream()
                        .map(folder -> folder.settings().filter()));
    }

    /** A beginning with a domain cannot be compared with whole names, so every rule about users counts for it. */
    private static boolean mayConcern(Criterion criterion, String prefix) {
        return criterion.kind() == CriterionKind.GROUP
                || (criterion.kind() == CriterionKind.USER
                        && criterion.objects().stream()
                                .anyMatch(user -> prefix.contains("@")
                                        || prefix.contains("\\")
                                        || WITHOUT_DOMAIN.user(user).startsWith(prefix)));
    }
}
