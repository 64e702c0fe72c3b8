package io.usher.node.agent.session;

import java.net.URISyntaxException;
import java.nio.file.Path;

/** Finds the scripts that the agent runs on users' desktops. */
public final class SessionScripts {

    private SessionScripts() {}

    /** Returns a script of this installation. The agent's jar is in its folder {@code lib}. */
    public static Path installed(String name) {
        try {
            return Path.of(SessionScripts.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .resolveSibling("session")
                    .resolve(name);
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the class path consists of files", e);
        }
    }
}
