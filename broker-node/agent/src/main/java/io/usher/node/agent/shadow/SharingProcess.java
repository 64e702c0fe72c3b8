package io.usher.node.agent.shadow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.base.CharMatcher;
import com.google.common.io.ByteStreams;
import com.google.common.io.MoreFiles;
import io.usher.core.model.security.UserName;
import io.usher.node.files.AtomicFile;
import io.usher.node.process.ChildProcess;
import io.usher.proto.v1.ShadowQuestion;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A run of {@code share-screen}. It belongs to the desktop's user, so neither its output nor its files are trusted. */
final class SharingProcess implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(SharingProcess.class);
    private static final Duration TIME_TO_ANSWER = Duration.ofMinutes(1);
    private static final Duration TIME_TO_STOP = Duration.ofSeconds(5);
    private static final int MAX_OUTPUT_BYTES = 300;
    private static final byte[] RESIZED = "resized\n".getBytes(UTF_8);

    /** The part of the directory that belongs to the user. */
    private static final String OWN = "user";

    private final ChildProcess process;
    private final Path directory;
    private final UserPrincipal owner;

    private SharingProcess(ChildProcess process, Path directory, UserPrincipal owner) {
        this.process = process;
        this.directory = directory;
        this.owner = owner;
    }

    static SharingProcess start(List<String> program, UserName user, ShadowQuestion question) throws IOException {
        Path directory = Files.createTempDirectory("usher-shadow-");
        try {
            UserPrincipal owner =
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user.value());
            Path own = Files.createDirectory(directory.resolve(OWN));
            Files.setPosixFilePermissions(own, PosixFilePermissions.fromString("rwx------"));
            Files.setOwner(own, owner);
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
            List<String> command = new ArrayList<>(program);
            command.add(question.getRequest().getControl() ? "control" : "view");
            command.addAll(List.of(own.toString(), Long.toString(TIME_TO_ANSWER.toSeconds())));
            ChildProcess process = ChildProcess.start(new ProcessBuilder(command).redirectErrorStream(true));
            tellName(process, question.getHelper());
            return new SharingProcess(process, directory, owner);
        } catch (IOException e) {
            MoreFiles.deleteRecursively(directory);
            throw e;
        }
    }

    /** Not as an argument, which Java would encode as the agent's locale says. */
    private static void tellName(ChildProcess process, String helper) {
        try {
            process.stdin().write((helper + "\n").getBytes(UTF_8));
            process.stdin().flush();
        } catch (IOException e) {
            LOG.debug("share-screen has ended already, and its output says why", e);
        }
    }

    /** Waits for the first line that the program prints; empty if it ends without one. */
    String readOutcome() throws IOException {
        var output = new InputStreamReader(ByteStreams.limit(process.stdout(), MAX_OUTPUT_BYTES), UTF_8);
        return CharMatcher.javaIsoControl()
                .removeFrom(Objects.requireNonNullElse(new BufferedReader(output).readLine(), ""));
    }

    /**
     * Moves the program's socket out of the user's reach, and returns it. The agent connects as root, and must not
     * follow a link to another service's socket.
     */
    Path takeSocket() throws IOException {
        Path socket = directory.resolve("socket");
        AtomicFile.rename(directory.resolve(OWN).resolve("socket"), socket);
        PosixFileAttributes found = Files.readAttributes(socket, PosixFileAttributes.class, NOFOLLOW_LINKS);
        if (!found.isOther() || !found.owner().equals(owner)) {
            throw new IOException("expected a socket of " + owner.getName() + " at " + socket);
        }
        return socket;
    }

    /** Waits until the screen has another size. Returns false if the program ends, or prints anything else. */
    boolean awaitResize() throws IOException {
        return Arrays.equals(process.stdout().readNBytes(RESIZED.length), RESIZED);
    }

    /** Asks the program to end, and kills it and its children if it does not. Does not block. */
    void stop() {
        CompletableFuture.delayedExecutor(TIME_TO_STOP.toMillis(), TimeUnit.MILLISECONDS)
                .execute(this::kill);
        try {
            process.stdin().close();
        } catch (IOException e) {
            LOG.debug("share-screen has ended already", e);
        }
    }

    private void kill() {
        if (process.isAlive()) {
            process.close();
        }
    }

    @Override
    public void close() throws IOException {
        stop();
        process.awaitExit();
        MoreFiles.deleteRecursively(directory);
    }
}
