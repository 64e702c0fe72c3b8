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
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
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

    /** Enough for the tabs that a user opens together. A further password replaces the oldest. */
    static final int MAX_PER_ACCOUNT = 4;

    private final Path directory;
    private final Path pamFile;
    private final BootClock clock;
    private final SecureRandom random = new SecureRandom();

    /** Those that have not expired, used or not, the oldest first. */
    private final List<Issued> issued = new ArrayList<>();

    private record Issued(String account, String launchHash, String password, long expiry) {
        @Override
        public String toString() {
            return "Issued[" + account + "]";
        }
    }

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

    /**
     * Returns the password for a launch; empty if the session host would not check it.
     *
     * @param launch gets the same password until that expires; if empty, the password is always a new one
     */
    synchronized Optional<String> create(String account, String launch) throws IOException {
        if (!isChecked()) {
            return Optional.empty();
        }
        Files.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        long now = clock.sinceBoot().toSeconds();
        issued.removeIf(earlier -> earlier.expiry() <= now);
        List<Issued> own = issued.stream()
                .filter(earlier -> earlier.account().equals(account))
                .toList();
        for (Issued earlier : own) {
            if (!launch.isEmpty() && earlier.launchHash().equals(hash(launch))) {
                return Optional.of(earlier.password());
            }
        }
        if (own.size() >= MAX_PER_ACCOUNT) {
            Files.deleteIfExists(file(own.get(0)));
            issued.remove(own.get(0));
        }
        if (deleteExpired(now) >= MAX) {
            throw new IOException(MAX + " one-time passwords are unused");
        }
        byte[] secret = new byte[RANDOM_BYTES];
        random.nextBytes(secret);
        String password = PREFIX + HexFormat.of().formatHex(secret);
        Issued next = new Issued(account, hash(launch), password, now + VALID.toSeconds());
        Files.writeString(file(next), next.expiry() + "\n");
        issued.add(next);
        return Optional.of(password);
    }

    private Path file(Issued password) {
        return directory.resolve(hash(password.account() + "\n" + password.password()));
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
