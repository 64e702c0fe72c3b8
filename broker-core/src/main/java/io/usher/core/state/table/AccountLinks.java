package io.usher.core.state.table;

import io.usher.core.model.LogPosition;
import io.usher.core.model.security.LinkedAccount;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.ProviderAccount;
import io.usher.core.model.security.UserName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The table of linked accounts, with an index by account. */
public final class AccountLinks implements LinkedAccounts {

    private final UserTable<LinkedAccount> rows = new UserTable<>();
    private final SortedMap<ProviderAccount, List<LinkedAccount>> byAccount = new TreeMap<>(
            Comparator.comparing(ProviderAccount::subjectSha256).thenComparing(ProviderAccount::providerSha256));

    /** Applies the site's current rule for equal names. */
    public void name(NameForm changed) {
        rows.name(changed);
    }

    /** Adds a link that is younger than all others. */
    public void put(LinkedAccount link) {
        rows.put(link);
        byAccount.computeIfAbsent(link.account(), account -> new ArrayList<>(1)).add(link);
    }

    /** Removes a link that is present. */
    public void remove(LogPosition id) {
        LinkedAccount link = rows.remove(id);
        byAccount.computeIfPresent(link.account(), (account, own) -> {
            own.remove(link);
            return own.isEmpty() ? null : own;
        });
    }

    @Override
    public List<LinkedAccount> of(ProviderAccount account) {
        return List.copyOf(byAccount.getOrDefault(account, List.of()));
    }

    @Override
    public Optional<LinkedAccount> find(LogPosition id) {
        return rows.find(id);
    }

    @Override
    public Collection<LinkedAccount> all() {
        return rows.all();
    }

    @Override
    public List<LinkedAccount> of(UserName user) {
        return rows.of(user);
    }

    @Override
    public long bytes() {
        return rows.bytes();
    }
}
