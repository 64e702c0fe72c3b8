package io.usher.node.api.siteconfig;

import io.usher.core.model.broker.SiteConfig;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.state.BrokerView;
import io.usher.node.configstore.ConfiguredMethods;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Counts the sign-ins that a change of the configuration ends.
 *
 * @param live the number of sign-ins with each method
 */
public record EndedSignIns(SiteConfig before, Map<SignInMethod, Long> live) {

    public static EndedSignIns of(BrokerView view) {
        return new EndedSignIns(
                view.config(),
                view.security().signIns().all().stream()
                        .filter(signIn -> !signIn.under(view.securitySettings()).isOver(view.now()))
                        .collect(Collectors.groupingBy(signIn -> signIn.claims().method(), Collectors.counting())));
    }

    /** Returns what the caller should know; empty if nobody is affected. */
    public List<String> warnings(SiteConfig after) {
        int count = count(after);
        if (count == 0) {
            return List.of();
        }
        String signIns =
                count + (count == 1 ? " sign-in with " : " sign-ins with ") + ConfiguredMethods.names(methods(after));
        return List.of("this change ends " + signIns + ", and disconnects their users");
    }

    int count(SiteConfig after) {
        return Math.toIntExact(methods(after).stream()
                .mapToLong(method -> live.getOrDefault(method, 0L))
                .sum());
    }

    private List<SignInMethod> methods(SiteConfig after) {
        return new ConfiguredMethods(before)
                .endedBy(after).stream().filter(live::containsKey).toList();
    }
}
