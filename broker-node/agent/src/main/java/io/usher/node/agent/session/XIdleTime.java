package io.usher.node.agent.session;

import io.usher.core.model.security.UserName;
import java.time.Duration;
import java.util.List;

/**
 * Asks an X server for the time since its last input. The server belongs to a user, so the client runs as that user.
 */
public final class XIdleTime {
    /** The name of the program, and of its Debian package. */
    public static final String PROGRAM = "xprintidle";

    /** Unlike runuser, setpriv opens no PAM session, which would be logged each time. */
    private static final String SCRIPT = """
            getent passwd -- "$1" | {
              IFS=: read -r _ _ uid gid _ home _ &&
                exec setpriv --reuid="$uid" --regid="$gid" --clear-groups --reset-env \\
                  env DISPLAY=":$2" XAUTHORITY="$home/.Xauthority" "$3"
            }
            """;

    private static final BoundedCommand BRIEF = new BoundedCommand(Duration.ofSeconds(2), 4 << 10);

    private XIdleTime() {}

    static Duration of(UserName user, XDisplay display) throws SessionSourceException {
        String millis = BRIEF.run(
                        List.of("sh", "-c", SCRIPT, "sh", user.value(), Integer.toString(display.number()), PROGRAM))
                .strip();
        if (!millis.matches("\\d{1,12}")) {
            throw new SessionSourceException(
                    SessionSourceException.Kind.MALFORMED, "expected a number from " + PROGRAM);
        }
        return Duration.ofMillis(Long.parseLong(millis));
    }
}
