package io.usher.node.agent.logon;

import io.usher.node.process.BootClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Makes passwords that log one account on to this host once, within a minute. Each has a file that only root can reach:
 * its name is the hash of account and password, its content the time since boot at which it expires. The program of the
 * {@link PamRule} accepts a password by deleting that file. Thread-safe.
 */
public final class OneTimePasswords {

    /** The prefix by which the program recognizes one-time passwords and ignores real ones. */
    private static final String PREFIX = "usher-once-";

    private static final Duration VALID = Duration.ofMinutes(1);
    private static final int RANDOM_BYTES = 16;
    private static final int MAX = 1_024;

    private final Path directory;
    private final Path pamFile;
    private final BootClock clock;
    private final SecureRandom random = new SecureRandom();

    /**
     * Makes none yet.
     *
     * @param directory for the files; the program has to look there
     * @param pamFile rules of the session host
     */
    public OneTimePasswords(Path directory, Path pamFile, BootClock clock) {
        this.directory = directory;
        this.pamFile = pamFile;
        this.clock = clock;
    }

    /** Whether the program might mistake a text for a one-time password. It reads the first line only. */
    static boolean resembles(String password) {
        return password.contains(PREFIX);
    }

    /** Returns a new password; empty if the session host would not check it. */
    synchronized Optional<String> create(String account) throws IOException {
        if (!isChecked()) {
            return Optional.empty();
        }
        Files.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        long now = clock.sinceBoot().toSeconds();
        if (deleteExpired(now) >= MAX) {
            throw new IOException(MAX + " one-time passwords are unused");
        }
        byte[] secret = new byte[RANDOM_BYTES];
        random.nextBytes(secret);
        String password = PREFIX + HexFormat.of().formatHex(secret);
        Files.writeString(directory.resolve(hash(account + "\n" + password)), (now + VALID.toSeconds()) + "\n");
        return Optional.of(password);
    }

    /** Read each time, since 'usher host join' and administrators change the file while the agent runs. */
    private boolean isChecked() throws IOException {
        return Files.exists(pamFile)
                && NssAccounts.read(pamFile)
                        .lines()
                        .flatMap(line -> PamRule.programOf(line).stream())
                        .anyMatch(Files::isExecutable);
    }

    /** Returns how many are left. */
    private int deleteExpired(long now) throws IOException {
        int left = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                if (expiry(file) > now) {
                    left++;
                } else {
                    Files.deleteIfExists(file);
                }
            }
        }
        return left;
    }

    private static long expiry(Path file) throws IOException {
        try {
            return Long.parseLong(Files.readString(file).strip());
        } catch (NoSuchFileException | NumberFormatException e) {
            // Used at this moment, or written in part.
            return 0;
        }
    }

    private static String hash(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
