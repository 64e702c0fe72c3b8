package io.usher.node.gateway.directory;

import io.usher.node.files.SecretSource;
import io.usher.node.tls.TrustSource;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * A directory, and how people are found in it.
 *
 * @param servers in the order in which they are asked: {@code ldaps://}, or {@code ldap://} for StartTLS
 * @param authorities CA certificates for the servers, PEM; empty for those that the JDK trusts
 * @param base the entry below which people and groups are searched
 * @param access the account that searches
 * @param nameAttribute holds a person's name; empty for sAMAccountName in Active Directory and uid elsewhere
 */
public record DirectorySettings(
        List<URI> servers,
        Optional<TrustSource> authorities,
        String base,
        Access access,
        Optional<String> nameAttribute) {

    public DirectorySettings {
        servers = List.copyOf(servers);
    }

    /** The account that searches the directory. */
    public sealed interface Access {}

    /** An account of the gateway finds the person and the groups. */
    public record SearchAccount(String name, SecretSource password) implements Access {}

    /**
     * The person's own account searches.
     *
     * @param template the name to bind with, in which {@link #USER} stands for the person's name
     */
    public record DirectBind(String template) implements Access {
        public static final String USER = "{user}";
    }
}
