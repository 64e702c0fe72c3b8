package io.usher.node.directory;

import com.unboundid.ldap.sdk.DN;
import io.usher.node.directory.DirectorySettings.DirectBind;
import java.net.URI;

/** The forms that the settings of a directory must have. */
public final class DirectorySyntax {

    private DirectorySyntax() {}

    /** Whether it names a server and nothing else: a base or a password in it would be ignored. */
    public static boolean isServer(URI uri) {
        return uri.toString().matches("ldaps?://[^/?#@]+/?")
                && uri.getHost() != null
                && uri.getPort() != 0
                && uri.getPort() <= 65_535;
    }

    /** Whether it is the distinguished name of an entry. */
    public static boolean isName(String text) {
        return !text.isBlank() && DN.isValidDN(text);
    }

    /** Whether it gives a name to bind with for each person. */
    public static boolean isTemplate(String text) {
        return text.matches("\\{user}@[\\w.-]+|[\\w.-]+\\\\\\{user}")
                || (text.contains(DirectBind.USER) && isName(text.replace(DirectBind.USER, "user")));
    }

    public static boolean isAttribute(String text) {
        return text.matches("[A-Za-z][A-Za-z0-9-]*");
    }
}
