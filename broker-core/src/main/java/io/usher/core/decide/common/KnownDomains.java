package io.usher.core.decide.common;

import io.usher.core.model.host.HostBinding;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.resource.Criterion;
import io.usher.core.model.resource.CriterionKind;
import io.usher.core.model.resource.Filter;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserDomains;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import java.util.Collection;
import java.util.stream.Stream;

/**
 * The domains of the users in a site's sessions, dedicated hosts and rules. Before the third feature level, users of
 * two domains are two users. Where a site has both, they stay two: an upgrade must not give one user the desktop of
 * another with the same name.
 */
public final class KnownDomains {

    private KnownDomains() {}

    /** The initial setting of the site. */
    public static UserDomains settingFor(BrokerView view) {
        boolean areSeveral = Stream.concat(ofDesktops(view), inRules(view))
                        .filter(name -> name.indexOf('@') >= 0 || name.indexOf('\\') >= 0)
                        .map(name -> UserDomains.shortDomainOf(NameForm.spelling(name)))
                        .filter(domain -> !domain.isEmpty())
                        .distinct()
                        .limit(2)
                        .count()
                > 1;
        return areSeveral ? UserDomains.KEPT : UserDomains.DROPPED;
    }

    /** The owners of dedicated hosts and of sessions. */
    public static Stream<String> ofDesktops(BrokerView view) {
        return Stream.concat(
                view.bindings().all().stream()
                        .map(HostBinding::owner)
                        .filter(owner -> owner.ownerMode() == DedicationMode.USER)
                        .map(owner -> owner.ownerName()),
                view.sessions().stream().map(Session::user).map(Object::toString));
    }

    /** The users whom access rules name. */
    public static Stream<String> inRules(BrokerView view) {
        return Stream.concat(
                view.resources().stream()
                        .flatMap(resource -> inRules(resource.settings().filter())),
                view.folders().stream()
                        .flatMap(folder -> inRules(folder.settings().filter())));
    }

    private static Stream<String> inRules(Filter filter) {
        return filter.rules().stream()
                .flatMap(rule -> rule.criteria().stream())
                .filter(criterion -> criterion.kind() == CriterionKind.USER)
                .map(Criterion::objects)
                .flatMap(Collection::stream);
    }
}
