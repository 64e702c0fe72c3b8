package io.usher.node.gateway.directory;

import com.unboundid.ldap.sdk.DN;
import io.usher.node.siteconfig.section.DirectorySection;
import java.net.URI;
import java.util.Optional;
import java.util.Set;

/** Syntax checks for the directory settings. */
public final class DirectorySyntax {
    private static final Set<Integer> START_TLS_PORTS = Set.of(389, 3268);
    private static final Set<Integer> LDAPS_PORTS = Set.of(636, 3269);

    private DirectorySyntax() {}

    /** Returns advice if a server has the usual port of the other scheme, or of its global catalog. */
    public static Optional<String> portProblem(URI server) {
        boolean isLdaps = server.getScheme().equals("ldaps");
        return (isLdaps ? START_TLS_PORTS : LDAPS_PORTS).contains(server.getPort())
                ? Optional.of("has " + server + ", but that port usually expects "
                        + (isLdaps ? "StartTLS; write ldap://" : "TLS at once; write ldaps://") + server.getAuthority())
                : Optional.empty();
    }

    /** Returns advice if a name is written as Windows tools write paths, which passes as a distinguished name. */
    public static Optional<String> nameProblem(String name) {
        String bare = name.replaceFirst("(?i)^(ldaps?|gc)://([^/=]*/)?", "");
        return bare.equals(name)
                ? DirectorySection.nameProblem(name)
                : Optional.of("is a URL, not a distinguished name; write " + bare);
    }

    /** Whether it is the distinguished name of an entry. */
    public static boolean isName(String text) {
        return !text.isBlank() && DN.isValidDN(text);
    }
}
