package io.usher.node.tls;

import io.usher.node.process.DaemonThreads;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches files and passes their contents to a consumer, initially and after each change, for as long as that object
 * exists. The files are small, so they are compared by content rather than by modification time.
 *
 * @param <M> type of the user
 */
final class WatchedFiles<M> {

    private static final Logger LOG = LoggerFactory.getLogger(WatchedFiles.class);

    private static final long PAUSE_MILLIS = 1_000;

    private static final ScheduledExecutorService THREAD = DaemonThreads.timer("tls-files");

    private static final Set<WatchedFiles<?>> ALL = ConcurrentHashMap.newKeySet();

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
    private final boolean mayBeMissing;
    private List<byte[]> seen = List.of();
    /** Why the last check failed; a file that stays missing is logged once. */
    private String lastWarning = "";

    private WatchedFiles(M user, List<Path> files, Taking<M> taking, boolean mayBeMissing) {
        this.mayBeMissing = mayBeMissing;
        this.user = new WeakReference<>(user);
        this.files = List.copyOf(files);
        this.taking = taking;
    }

    /** @throws IOException when the files cannot be used now */
    static <M> void follow(M user, List<Path> files, Taking<M> taking) throws IOException {
        WatchedFiles<M> followed = new WatchedFiles<>(user, files, taking, false);
        try {
            followed.seen = followed.read();
            taking.take(user, followed.seen);
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new IOException("cannot use " + files + ": " + e.getMessage(), e);
        }
        ALL.add(followed);
        followed.lookSoon();
    }

    /** Follows a file that counts as empty while it is missing. If it cannot be used now, that is only logged. */
    static <M> void followOptional(M user, Path file, Taking<M> taking) {
        WatchedFiles<M> followed = new WatchedFiles<>(user, List.of(file), taking, true);
        followed.seen = List.of(new byte[0]);
        ALL.add(followed);
        followed.lookAgain();
    }

    static void lookAtAll() {
        ALL.forEach(WatchedFiles::look);
    }

    private void lookSoon() {
        var _ = THREAD.schedule(this::lookAgain, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void lookAgain() {
        look();
        if (ALL.contains(this)) {
            lookSoon();
        }
    }

    private synchronized void look() {
        M present = user.get();
        if (present == null) {
            ALL.remove(this);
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
            lastWarning = "";
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            if (!e.toString().equals(lastWarning)) {
                lastWarning = e.toString();
                LOG.warn("cannot use the new contents of {}: {}; the previous ones stay in use", files, lastWarning);
            }
        }
    }

    private List<byte[]> read() throws IOException {
        List<byte[]> contents = new ArrayList<>();
        for (Path file : files) {
            contents.add(mayBeMissing && Files.notExists(file) ? new byte[0] : Files.readAllBytes(file));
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
