package io.usher.node.agent.logon;

import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SiteDomain;
import io.usher.node.agent.logon.Accounts.Account;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether an account of the host is the very one that has signed in. No other gets a one-time password.
 *
 * @param user the name of the sign-in
 */
record SignedInAccount(Accounts accounts, String user, NameForm names) {
    private static final Logger LOG = LoggerFactory.getLogger(SignedInAccount.class);

    /** Where the site treats two accounts as one user, such as Vera and vera, only a password says which is meant. */
    boolean is(Account account) throws IOException {
        return accounts.of(user, names).equals(Optional.of(account))
                && accounts.isOnlyAccount(account, user, names)
                && !isOfAnotherDomain(account);
    }

    /** A host may give the accounts of its own domain plain names, which the site takes for those of its domain. */
    private boolean isOfAnotherDomain(Account account) throws IOException {
        Optional<String> other = accounts.domain()
                .map(SiteDomain::name)
                .filter(joined -> names.distinct()
                        && !names.domains().own().isEmpty()
                        && SiteDomain.ofUser(account.name()).isEmpty()
                        && !names.user(account.name() + "@" + joined).equals(names.user(account.name())));
        if (other.isEmpty() || accounts.localNames().contains(account.name())) {
            return false;
        }
        LOG.warn(
                "account={} gets no one-time password: it belongs to {}, and the site's users to {}; if those are the"
                        + " same people, list both in site.domain-aliases",
                account.name(),
                other.get(),
                names.domains().own());
        return true;
    }
}
