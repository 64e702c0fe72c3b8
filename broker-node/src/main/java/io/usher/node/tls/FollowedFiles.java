package io.usher.node.tls;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the contents of some files to an object that uses them, at first and after each change, for as long as that
 * object exists. The files are small, so that they are compared by contents instead of by the clock of the file system.
 *
 * @param <M> type of the user
 */
final class FollowedFiles<M> {

    private static final Logger LOG = LoggerFactory.getLogger(FollowedFiles.class);

    private static final long PAUSE_MILLIS = 1_000;

    private static final ScheduledExecutorService THREAD = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread thread = new Thread(work, "tls-files");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * Receives new contents.
     *
     * @param <M> type of the user
     */
    interface Taking<M> {

        /** Throws when the contents cannot be used; then it must not have changed anything. */
        void take(M user, List<byte[]> contents) throws IOException, GeneralSecurityException;
    }

    private final WeakReference<M> user;
    private final List<Path> files;
    private final Taking<M> taking;
    private List<byte[]> seen = List.of();
    /** Why the last look failed; a file that stays away is told of once. */
    private String told = "";

    private FollowedFiles(M user, List<Path> files, Taking<M> taking) {
        this.user = new WeakReference<>(user);
        this.files = List.copyOf(files);
        this.taking = taking;
    }

    /** @throws IOException when the files cannot be used now */
    static <M> void follow(M user, List<Path> files, Taking<M> taking) throws IOException {
        FollowedFiles<M> followed = new FollowedFiles<>(user, files, taking);
        try {
            followed.seen = followed.read();
            taking.take(user, followed.seen);
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new IOException("cannot use " + files + ": " + e.getMessage(), e);
        }
        followed.lookSoon();
    }

    private void lookSoon() {
        var unused = THREAD.schedule(this::look, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void look() {
        M present = user.get();
        if (present == null) {
            return;
        }
        try {
            List<byte[]> found = read();
            if (!isSeen(found)) {
                // Remembered even if they cannot be used, so that only another change is tried again.
                seen = found;
                taking.take(present, found);
                LOG.info("using the new contents of {}", files);
            }
            told = "";
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            if (!e.toString().equals(told)) {
                told = e.toString();
                LOG.warn("cannot use the new contents of {}: {}; the previous ones stay in use", files, told);
            }
        }
        lookSoon();
    }

    private List<byte[]> read() throws IOException {
        List<byte[]> contents = new ArrayList<>();
        for (Path file : files) {
            contents.add(Files.readAllBytes(file));
        }
        return contents;
    }

    private boolean isSeen(List<byte[]> found) {
        for (int i = 0; i < found.size(); i++) {
            if (!Arrays.equals(found.get(i), seen.get(i))) {
                return false;
            }
        }
        return true;
    }
}
