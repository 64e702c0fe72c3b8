package io.usher.node.oidc;

import java.util.List;
import java.util.Optional;

/**
 * A provider's word that a person is still signed in.
 *
 * @param name the user claim; empty if the provider did not repeat name and groups
 * @param refreshToken for the next time
 */
public record Refreshed(Optional<String> name, List<String> groups, boolean groupsUnknown, String refreshToken) {
    public Refreshed {
        groups = List.copyOf(groups);
    }

    /** Without the token. */
    @Override
    public String toString() {
        return name.orElse("a refreshed sign-in");
    }
}
