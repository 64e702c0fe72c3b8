package io.usher.core.state.table;

import io.usher.core.model.security.LinkedAccount;
import io.usher.core.model.security.ProviderAccount;
import io.usher.core.model.security.UserName;
import java.util.List;
import java.util.Optional;

/** Queries on the accounts to which user names belong. An account that was renamed has a link for each name. */
public interface LinkedAccounts extends UserRecords<LinkedAccount> {

    /** The links of an account; the last one is that of its latest sign-in. */
    List<LinkedAccount> of(ProviderAccount account);

    /** The name that an account had at its latest sign-in, if that was another user's name than this one. */
    default Optional<UserName> renamedFrom(ProviderAccount account, UserName user) {
        List<LinkedAccount> own = of(account);
        return own.isEmpty() || of(user).contains(own.getLast())
                ? Optional.empty()
                : Optional.of(own.getLast().user());
    }

    /** The names that a user had before, and that have gone to no other account. */
    default List<UserName> formerNames(UserName user) {
        return of(user).stream()
                .flatMap(link -> of(link.account()).stream().takeWhile(other -> !other.equals(link)))
                .map(LinkedAccount::user)
                .toList();
    }
}
