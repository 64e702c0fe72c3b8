package io.usher.node.agent.gnome;

import io.usher.core.model.security.UserName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A running desktop, as its leader describes it: the process of root that holds it open. See {@code gnome/leader} in
 * the session helper's folder.
 *
 * @param folder only root can write there
 * @param started time since boot
 */
record GnomeDesktop(Path folder, long leader, Duration started, long uid, long gid, UserName user) {

    /** Empty before the desktop runs, and after it has ended. */
    static Optional<GnomeDesktop> in(Path folder) throws IOException {
        return read(folder.resolve("desktop"))
                .map(text -> text.split(" ", 5))
                .map(words -> new GnomeDesktop(
                        folder,
                        Long.parseLong(words[0]),
                        seconds(words[1]),
                        Long.parseLong(words[2]),
                        Long.parseLong(words[3]),
                        new UserName(words[4])));
    }

    /** Returns the name of the unit that leads the desktop with this key. */
    static String unit(String key) {
        return "usher-" + key + ".service";
    }

    String key() {
        return String.valueOf(folder.getFileName());
    }

    /** Returns when the user last locked the screen, as time since boot. */
    Optional<Duration> locked() throws IOException {
        return read(folder.resolve("locked")).map(GnomeDesktop::seconds);
    }

    private static Duration seconds(String text) {
        return Duration.parse("PT" + text + "S");
    }

    private static Optional<String> read(Path file) throws IOException {
        try {
            return Optional.of(Files.readString(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }
}
