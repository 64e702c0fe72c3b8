package io.usher.node.nla;

/**
 * An account as Windows takes it at a logon.
 *
 * @param domain empty for a local account, and for a user principal name
 * @param user a plain name, or a user principal name such as vera@corp.example
 */
public record WindowsAccount(String domain, String user) {

    /** Reads DOMAIN\name, name@domain or a plain name, which belongs to the default domain. */
    static WindowsAccount parse(String name, String defaultDomain) {
        int backslash = name.indexOf('\\');
        if (backslash >= 0) {
            return new WindowsAccount(name.substring(0, backslash), name.substring(backslash + 1));
        }
        return new WindowsAccount(name.contains("@") ? "" : defaultDomain, name);
    }

    /** Returns the domain, in whichever form the name has it; empty for none. */
    String domainPart() {
        return isPrincipalName() ? user.substring(user.lastIndexOf('@') + 1) : domain;
    }

    /** Returns the name without any domain. */
    String userPart() {
        return isPrincipalName() ? user.substring(0, user.lastIndexOf('@')) : user;
    }

    boolean isPrincipalName() {
        return domain.isEmpty() && user.contains("@");
    }

    @Override
    public String toString() {
        return domain.isEmpty() ? user : domain + "\\" + user;
    }
}
