package io.usher.node.api.access;

import io.grpc.Metadata;
import io.usher.node.api.caller.Identity;
import io.usher.node.oidc.TokenHolder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the token of a call. It is used only here, and not passed on. */
public final class BearerToken {

    public static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private static final String SCHEME = "Bearer ";

    private BearerToken() {}

    /** Returns the token of a call; empty if it has none. */
    static Optional<String> in(Metadata headers) {
        String header = headers.get(AUTHORIZATION);
        return header != null && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
                ? Optional.of(header.substring(SCHEME.length()).trim())
                : Optional.empty();
    }

    /**
     * Returns the identity of a token's holder. Its names have kinds of their own, so that a token never has a role
     * that was granted to a certificate.
     */
    public static Identity identity(TokenHolder holder) {
        List<String> names = Stream.of(
                        Stream.of("oidc:" + holder.user()),
                        holder.subject().map(subject -> "oidc-sub:" + subject).stream(),
                        holder.groups().stream().map(group -> "oidc-group:" + group))
                .flatMap(each -> each)
                .toList();
        return new Identity(names, holder.user(), List.of(), holder.groups(), holder.groupsUnknown());
    }
}
