package io.usher.node.agent.print;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The policy in cupsd.conf that lets users whose names have a domain print on Debian 12. Its CUPS drops the domain of
 * {@code ben@corp.example} before it looks the account up, and then refuses ben as the owner of his own job. The policy
 * therefore takes a document from any valid user, and the backend refuses a job that has received a second one.
 */
public final class DomainPolicy {

    public static final String NAME = "usher";

    private static final String START = "# Added by 'usher host setup'.\n<Policy " + NAME + ">\n";
    private static final String SEND_RULE = """
              <Limit Send-Document>
                AuthType Default
                Require %s
                Order deny,allow
              </Limit>
            """;
    private static final String FROM_ANYONE = START + SEND_RULE.formatted("valid-user");
    private static final String FROM_OWNER = START + SEND_RULE.formatted("user @OWNER @SYSTEM");
    private static final Pattern OWN = Pattern.compile("(?s)" + Pattern.quote(START) + ".*?</Policy>\n");
    private static final Pattern MODEL = Pattern.compile("(?ims)^<Policy authenticated>\\s*\n(.*?)^</Policy>");
    /** Versions before Debian 13's 2.4.10, as the scheduler names them in its HTTP responses. */
    private static final Pattern OLD_VERSION = Pattern.compile("CUPS/2\\.([0-3]\\.\\d+|4\\.\\d)(?!\\d)");

    private DomainPolicy() {}

    public static Path scheduler(Path root) {
        return root.resolve("usr/sbin/cupsd");
    }

    /** Whether the installed CUPS needs it. The program is read, since it has no option that prints its version. */
    public static boolean isNeeded(Path root) throws IOException {
        return Files.exists(scheduler(root))
                && OLD_VERSION
                        .matcher(Files.readString(scheduler(root), StandardCharsets.ISO_8859_1))
                        .find();
    }

    /** Whether a configuration has it, and takes documents from any user. */
    public static boolean isIn(String configuration) {
        return configuration.contains(FROM_ANYONE);
    }

    /** Returns the configuration with it; empty if that lacks the policy from which the other rules are copied. */
    public static Optional<String> addTo(String configuration) {
        return MODEL.matcher(configuration)
                .results()
                .findFirst()
                .map(model -> removeFrom(configuration).stripTrailing() + "\n" + FROM_ANYONE
                        + model.group(1).replaceAll(" Send-Document\\b", "") + "</Policy>\n");
    }

    public static String removeFrom(String configuration) {
        return OWN.matcher(configuration).replaceAll("");
    }

    /** Returns the configuration in which it takes documents only from a job's owner. */
    static String restrictIn(String configuration) {
        return configuration.replace(FROM_ANYONE, FROM_OWNER);
    }
}
