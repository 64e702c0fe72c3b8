package io.usher.node.agent.logon;

import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SiteDomain;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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

    /** Returns the name that {@link #groups} has for a group, which may have others; empty if there is none. */
    Optional<String> group(String name) throws IOException;

    /** Whether an account belongs to a person, and not to the system or a service. */
    boolean isPersonal(Account account) throws IOException;

    /**
     * Whether the password of an account is locked, or the account has expired. One without a password is not locked.
     */
    boolean isLocked(Account account) throws IOException;

    /** Whether an account has no home folder, and gets none at a logon. */
    boolean lacksHome(Account account) throws IOException;

    /** Returns the domain to which the host has been joined. */
    default Optional<SiteDomain> domain() {
        return Optional.empty();
    }

    /**
     * Returns the account of a user of the site, whose name may have a domain or other letter case. A directory service
     * may answer with an account of another domain, which is not that user's.
     */
    default Optional<Account> of(String user, NameForm names) throws IOException {
        for (String name : spellings(user, names)) {
            Optional<Account> found = named(name).filter(account -> isOf(account, user, names));
            if (found.isPresent()) {
                return found;
            }
        }
        List<String> same = localNamesOf(user, names);
        return same.size() == 1 ? named(same.get(0)) : Optional.empty();
    }

    /** Whether no other account of the host counts as the same user, as Vera would for vera. */
    default boolean isOnlyAccount(Account account, String user, NameForm names) throws IOException {
        Set<String> others = spellings(user, names);
        others.addAll(localNamesOf(user, names));
        others.remove(account.name());
        for (String name : others) {
            if (named(name)
                    .filter(other -> isOf(other, user, names) && !other.equals(account))
                    .isPresent()) {
                return false;
            }
        }
        return true;
    }

    private static Set<String> spellings(String user, NameForm names) {
        Set<String> all = new LinkedHashSet<>(List.of(user, NameForm.lowerCase(user), names.user(user)));
        names.spellingsOfUser(user).forEach(all::add);
        return all;
    }

    private static boolean isOf(Account account, String user, NameForm names) {
        return names.user(NameForm.lowerCase(account.name())).equals(names.user(NameForm.lowerCase(user)));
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
