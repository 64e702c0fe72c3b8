package io.usher.client;

import java.net.NoRouteToHostException;
import java.util.Objects;
import java.util.regex.Pattern;

/** Describes socket errors in the same words on every JDK and transport. */
public final class SocketErrors {

    /** Netty's native transport names the system call before the error, and some JDKs name it afterwards. */
    private static final Pattern SYSTEM_CALL =
            Pattern.compile("^\\w+\\(\\.\\.\\) failed( with error\\(-?\\d+\\))?: | \\(\\w+ failed\\)");

    /** As Java writes a socket address: the name, if there is one, and a slash come first. */
    private static final Pattern ADDRESS = Pattern.compile(": [\\w.-]*/(\\S+:\\d+)$");

    private SocketErrors() {}

    /** Returns the operating system's text, such as "Connection refused", and the address if the error names it. */
    public static String message(Throwable failure) {
        String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        if (failure instanceof NoRouteToHostException) {
            // Netty's native transport gives this one no text, and then appends the address to that.
            message = message.replaceFirst("^null", "No route to host");
        }
        return ADDRESS.matcher(SYSTEM_CALL.matcher(message).replaceAll("")).replaceFirst(" at $1");
    }
}
