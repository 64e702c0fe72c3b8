package io.usher.node.agent.logon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The session modules that PAM runs for a desktop.
 *
 * @param directory usually {@code /etc/pam.d}
 */
record PamSessions(Path directory, String desktopService) {
    private static final int MAX_DEPTH = 8;
    private static final Pattern INCLUDE =
            Pattern.compile("\\s*(?:@include|-?session\\s+(?:include|substack))\\s+(\\S+).*");
    private static final Pattern MODULE = Pattern.compile("\\s*-?session\\s+(?:\\[.*?]|\\S+)\\s+(\\S+).*");

    /** These create the folder as root, on this machine. */
    private static final Pattern MKHOMEDIR = Pattern.compile("(?:.*/)?pam_(?:oddjob_)?mkhomedir\\.so");

    /** Any other module, such as pam_mount or pam_exec, may provide a home folder. */
    private static final Pattern WITHOUT_HOMES =
            Pattern.compile("pam_(unix|env|limits|loginuid|systemd|elogind|permit|deny"
                    + "|sss|ldap|krb5|umask|selinux|keyinit|succeed_if|lastlog2?|wtmpdb"
                    + "|motd|mail|gnome_keyring|kwallet5)\\.so");

    /**
     * Returns false only if it is certain that a logon creates no home folder.
     *
     * @param isCreatable whether root can create it, which a file server that squashes root does not allow
     */
    boolean mayCreateHome(boolean isCreatable) throws IOException {
        return mayCreateHome(desktopService, isCreatable, 0);
    }

    private boolean mayCreateHome(String service, boolean isCreatable, int depth) throws IOException {
        Path file = directory.resolve(service);
        if (depth > MAX_DEPTH || !Files.isReadable(file)) {
            return true;
        }
        for (String line : NssAccounts.read(file).lines().toList()) {
            Matcher include = INCLUDE.matcher(line);
            Matcher module = MODULE.matcher(line);
            if (include.matches()
                    ? mayCreateHome(include.group(1), isCreatable, depth + 1)
                    : (module.matches() && mayProvideHome(module.group(1), isCreatable))) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayProvideHome(String module, boolean isCreatable) {
        return MKHOMEDIR.matcher(module).matches()
                ? isCreatable
                : !WITHOUT_HOMES.matcher(module).matches();
    }
}
