package io.usher.node.gateway.site;

import io.usher.node.gateway.directory.Directory;
import io.usher.node.oidc.OidcClient;
import java.util.Optional;

/** How users can sign in at one moment. */
public record SignInMethods(boolean hostAccounts, Optional<Directory> directory, Optional<OidcClient> provider) {
    public static final SignInMethods NONE = new SignInMethods(false, Optional.empty(), Optional.empty());

    /** Whether the sign-in page asks for a password. */
    public boolean takePasswords() {
        return hostAccounts || directory.isPresent();
    }
}
