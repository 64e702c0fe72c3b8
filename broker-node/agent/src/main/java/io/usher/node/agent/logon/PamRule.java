package io.usher.node.agent.logon;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The line in xrdp's PAM file that checks one-time passwords. */
public final class PamRule {

    /** In the folder lib of the installation. */
    public static final String PROGRAM = "check-one-time-password";

    /** xrdp's PAM service. */
    public static final String SERVICE = "xrdp-sesman";

    private static final Pattern LINE = Pattern.compile(
            "\\s*auth\\s+sufficient\\s+pam_exec\\.so\\s[^/]*expose_authtok\\s[^/]*(/.*/" + PROGRAM + ")]?\\s*");

    private PamRule() {}

    /** Returns the line for a program. */
    public static String of(Path program) {
        String path = program.toString();
        return "auth sufficient pam_exec.so quiet expose_authtok " + (path.contains(" ") ? "[" + path + "]" : path);
    }

    /** Returns the program of a line; empty for any other line. */
    public static Optional<Path> programOf(String line) {
        Matcher rule = LINE.matcher(line);
        return rule.matches() ? Optional.of(Path.of(rule.group(1))) : Optional.empty();
    }
}
