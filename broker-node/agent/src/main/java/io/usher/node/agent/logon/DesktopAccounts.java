package io.usher.node.agent.logon;

import io.usher.core.model.security.NameForm;
import io.usher.node.agent.logon.Accounts.Account;
import java.io.IOException;
import java.util.Optional;

/** The accounts of this machine, for an agent that takes logons itself. Every call may block. Thread-safe. */
public record DesktopAccounts(Accounts accounts, Passwords passwords) {

    public static DesktopAccounts ofThisMachine(String pamService) {
        return new DesktopAccounts(new NssAccounts(pamService), new Pam(pamService));
    }

    /** Returns the account that a client means by a name. Root has no desktop. */
    public Optional<Account> find(String name, NameForm names) throws IOException {
        return accounts.of(name, names).filter(account -> account.uid() != 0);
    }

    /** Also takes a one-time password, and uses it up. */
    public boolean accepts(Account account, String password) throws IOException {
        return passwords.check(account.name(), password, "").equals(new Passwords.Accepted(account.name()));
    }
}
