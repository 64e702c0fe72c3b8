package io.usher.node.api.caller;

import java.util.List;

/**
 * The verified identity of a caller.
 *
 * @param names all names, each with its kind as prefix; the first one is used in messages and the audit log
 * @param user the user that a client asks for; empty for none
 * @param hosts the hosts that an agent may speak for
 * @param groups the user's groups, as the issuer reports them
 * @param groupsUnknown whether the issuer has said nothing about groups, not even that there are none
 */
public record Identity(
        List<String> names, String user, List<String> hosts, List<String> groups, boolean groupsUnknown) {

    /** No identity. */
    public static final Identity NONE = new Identity(List.of(), "", List.of(), List.of());

    /** The local user of a broker that is reached over loopback without TLS. */
    public static final Identity LOCAL = new Identity(List.of("local:administrator"), "", List.of(), List.of());

    /** Root, or the broker's own user, at the {@code api.socket} of the broker: the kernel lets nobody else in. */
    public static final Identity ROOT = new Identity(List.of("local:root"), "", List.of(), List.of());

    private static final String CREDENTIAL = "credential:";

    public Identity {
        names = List.copyOf(names);
        hosts = List.copyOf(hosts);
        groups = List.copyOf(groups);
    }

    /** An identity whose issuer, like that of a certificate, has no way to say that there are no groups. */
    public Identity(List<String> names, String user, List<String> hosts, List<String> groups) {
        this(names, user, hosts, groups, groups.isEmpty());
    }

    /** Whether it is an administrator because of where it calls from, with no certificate and no entry in a table. */
    public boolean isOfThisMachine() {
        return equals(LOCAL) || equals(ROOT);
    }

    /** The identity of a program. No role grant can name it, so it has only the role of its credential. */
    public static Identity ofCredential(String id) {
        return new Identity(List.of(CREDENTIAL + id), id, List.of(), List.of());
    }

    public boolean isCredential() {
        return name().startsWith(CREDENTIAL);
    }

    /** Returns the name for messages and the audit log. */
    public String name() {
        return names.isEmpty() ? "nobody" : names.get(0);
    }
}
