package io.usher.node.api.siteconfig;

import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.broker.SiteConfig;
import io.usher.core.model.security.AccountNames;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.state.BrokerView;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.error.ApiException;
import io.usher.node.configstore.ConfiguredMethods;
import io.usher.proto.v1.ErrorReason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Guards against turning off the way in which administrators sign in. Certificates and console links do not depend on
 * the configuration.
 *
 * @param ofCaller how the caller has signed in
 * @param ofAdministrators the methods that administrators use
 */
public record SignInLockouts(SiteConfig before, Optional<SignInMethod> ofCaller, Set<SignInMethod> ofAdministrators) {
    private static final String HOST_ACCOUNTS = "sign-in.host-accounts";
    private static final String ISSUER = "sign-in.oidc.issuer";

    /** Reads who depends on which method. While no administrator is signed in, any method may be theirs. */
    public static SignInLockouts of(BrokerView view, Caller caller) {
        Set<SignInMethod> enabled = new ConfiguredMethods(view.config()).enabled();
        Set<SignInMethod> used = view.security().signIns().all().stream()
                .map(signIn -> signIn.claims())
                .filter(claims -> enabled.contains(claims.method()) && isAdministrator(view, claims))
                .map(SignInClaims::method)
                .collect(Collectors.toSet());
        boolean hasAccounts = view.roles().grants().stream()
                .anyMatch(grant ->
                        grant.role() == Role.ADMIN && grant.identity().value().matches("(user|group):.*"));
        return new SignInLockouts(
                view.config(),
                caller.signIn().map(signIn -> signIn.claims().method()),
                used.isEmpty() && hasAccounts ? enabled : used);
    }

    private static boolean isAdministrator(BrokerView view, SignInClaims claims) {
        List<String> names =
                AccountNames.of(view.site().orElseThrow(), claims.user().value(), claims.groups());
        return view.roles().rolesOf(names).contains(Role.ADMIN);
    }

    /** Returns the consequence of a new configuration, if it has one; throws unless that is allowed. */
    public List<String> require(SiteConfig after, boolean isAllowed) {
        Set<SignInMethod> lost = new ConfiguredMethods(before).enabled();
        lost.removeAll(new ConfiguredMethods(after).enabled());
        if (before.find(ISSUER).isPresent() && !before.values(ISSUER).equals(after.values(ISSUER))) {
            lost.add(SignInMethod.OPENID_CONNECT);
        }
        Optional<String> consequence = ofCaller.filter(lost::contains)
                .map(method -> describe("you", Set.of(method)))
                .or(() -> Optional.of(ofAdministrators)
                        .filter(used -> !used.isEmpty() && lost.containsAll(used))
                        .map(used -> describe("administrators", used)));
        if (consequence.isPresent() && !isAllowed) {
            throw ApiException.of(ErrorReason.ERROR_REASON_LOCKOUT, new Detail("consequence", consequence.get()));
        }
        return consequence.stream().toList();
    }

    private static String describe(String who, Set<SignInMethod> methods) {
        return who + " can no longer sign in with "
                + ConfiguredMethods.names(methods)
                + (methods.contains(SignInMethod.HOST_ACCOUNT) ? " unless " + HOST_ACCOUNTS + " is true" : "");
    }
}
