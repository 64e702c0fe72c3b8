package io.usher.node.process;

import com.google.common.base.Throwables;
import io.usher.client.SocketErrors;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.FileSystemException;
import java.util.Locale;

/** Says why something has failed without naming a Java class. */
public final class FailureWords {
    private FailureWords() {}

    /** Many exceptions of the JDK have no message, or only a path, and their class is what tells the cause. */
    public static String of(Throwable failure) {
        Throwable root = Throwables.getRootCause(failure);
        if (root instanceof FileSystemException file && file.getReason() == null) {
            return file.getMessage() + ": " + kind(root);
        }
        if (root instanceof UnresolvedAddressException || root instanceof UnknownHostException) {
            return "the name of the server is unknown";
        }
        return Throwables.getCausalChain(failure).stream()
                // A wrapper has the class of its cause as its message.
                .filter(one -> one.getMessage() != null && !one.getMessage().equals(String.valueOf(one.getCause())))
                .findFirst()
                .map(SocketErrors::message)
                .orElseGet(() -> failure instanceof ConnectException ? "no connection" : kind(root));
    }

    /** "no such file" of a NoSuchFileException. */
    private static String kind(Throwable failure) {
        return failure.getClass()
                .getSimpleName()
                .replaceFirst("(Exception|Error)$", "")
                .replaceAll("([a-z])([A-Z])", "$1 $2")
                .toLowerCase(Locale.ROOT);
    }
}
