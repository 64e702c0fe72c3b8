package io.usher.node.agent.logon;

import io.usher.core.model.security.NameForm;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** The accounts of a host. Every call may wait for a directory service. */
public interface Accounts {

    /**
     * An account.
     *
     * @param name as the host writes it
     * @param uid user id
     * @param gid id of its first group
     */
    record Account(String name, long uid, long gid) {}

    /** Returns the account that the host has under this name. */
    Optional<Account> named(String name) throws IOException;

    /** Returns the names of the accounts in the host's own file. Directory services cannot be listed. */
    List<String> localNames() throws IOException;

    /** Returns the names of an account's groups. */
    List<String> groups(Account account) throws IOException;

    /** Whether an account belongs to a person, and not to the system or a service. */
    boolean isPersonal(Account account) throws IOException;

    /**
     * Whether the password of an account is locked, or the account has expired. One without a password is not locked.
     */
    boolean isLocked(Account account) throws IOException;

    /** Whether an account has no home folder, and gets none at a logon. */
    boolean lacksHome(Account account) throws IOException;

    /** Returns the account of a user of the site, whose name may have a domain or other letter case. */
    default Optional<Account> of(String user, NameForm names) throws IOException {
        for (String name : new LinkedHashSet<>(List.of(user, NameForm.lowerCase(user), names.user(user)))) {
            Optional<Account> found = named(name);
            if (found.isPresent()) {
                return found;
            }
        }
        List<String> same = localNamesOf(user, names);
        return same.size() == 1 ? named(same.get(0)) : Optional.empty();
    }

    /** Returns the local accounts that the site treats as this user. */
    default List<String> localNamesOf(String user, NameForm names) throws IOException {
        String wanted = names.user(NameForm.lowerCase(user));
        return localNames().stream()
                .filter(name -> names.user(NameForm.lowerCase(name)).equals(wanted))
                .distinct()
                .toList();
    }
}
