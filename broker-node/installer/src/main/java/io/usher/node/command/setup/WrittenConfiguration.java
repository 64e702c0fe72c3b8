package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FileFailureText;
import io.usher.node.files.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes a configuration file. Its first line has a checksum of the rest, so that a file that was written or edited by
 * hand is detected and never overwritten.
 */
public final class WrittenConfiguration implements SetupStep {
    private static final Pattern FIRST_LINE = Pattern.compile("# .* \\[([0-9a-f]{16})]\n");
    private static final int CHECKSUM_DIGITS = 16;

    private final Path file;
    private final String command;
    private final String text;

    /**
     * Creates the step.
     *
     * @param command as users type it, for the first line
     * @param text YAML without that line
     */
    WrittenConfiguration(Path file, String command, String text) {
        this.file = file;
        this.command = command;
        this.text = text;
    }

    /** The same step for a changed text. */
    WrittenConfiguration edited(UnaryOperator<String> change) {
        return new WrittenConfiguration(file, command, change.apply(text));
    }

    @Override
    public String what() {
        return "write " + file;
    }

    @Override
    public List<String> details() {
        return text.lines().toList();
    }

    @Override
    public void check() {
        String present = read();
        if (!present.isEmpty() && !isUntouched(present)) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    file + " was not overwritten",
                    "it was written or changed by hand",
                    "keep the service as it is, or move the file away and run the command again");
        }
    }

    /** Ignores comments: a release that rewords one must not restart the service, or need a new join token. */
    @Override
    public boolean isDone() {
        String present = read();
        return present.startsWith(signature())
                && isUntouched(present)
                && withoutComments(present).equals(withoutComments(text));
    }

    private static List<String> withoutComments(String yaml) {
        return yaml.lines().filter(line -> !line.strip().startsWith("#")).toList();
    }

    @Override
    public void run() {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            AtomicFile.replace(file, next -> {
                Files.writeString(next, whole());
                // The services read it as another user, whatever root's umask is.
                Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-r--r--"));
                AtomicFile.keepAccess(file, next);
            });
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    public static CommandFailedException failed(Path file, IOException cause) {
        return new CommandFailedException(
                ExitCode.FAILED,
                "cannot write " + file,
                FileFailureText.of(cause),
                "correct this and run the command again; it resumes where it stopped");
    }

    /** Whether a file is still as a command wrote it. */
    static boolean isUntouched(String present) {
        Matcher first = FIRST_LINE.matcher(present);
        return first.lookingAt() && first.group(1).equals(checksum(present.substring(first.end())));
    }

    /** Changes the text of a file. One that is still as a command wrote it counts as such afterwards, too. */
    public static String changed(String present, UnaryOperator<String> change) {
        Matcher first = FIRST_LINE.matcher(present);
        if (!first.lookingAt() || !isUntouched(present)) {
            return change.apply(present);
        }
        String text = change.apply(present.substring(first.end()));
        return present.substring(0, first.start(1)) + checksum(text) + "]\n" + text;
    }

    /** Whether there is a file that did not come from this command. */
    boolean isWrittenByOthers() {
        return Files.exists(file) && !read().startsWith(signature());
    }

    private String signature() {
        return "# Written by '" + command + "'";
    }

    private String whole() {
        return signature() + ", which replaces it only while it is unchanged. [" + checksum(text) + "]\n" + text;
    }

    private String read() {
        try {
            return Files.exists(file) ? Files.readString(file, StandardCharsets.UTF_8) : "";
        } catch (IOException e) {
            // No text of ours: a person has to look at it.
            return "# unreadable";
        }
    }

    private static String checksum(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest).substring(0, CHECKSUM_DIGITS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform must have SHA-256", e);
        }
    }
}
