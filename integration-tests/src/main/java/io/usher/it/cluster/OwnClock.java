package io.usher.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The wall clock of one process, shifted by libfaketime. The monotonic clock stays as it is.
 *
 * @param file holds the offset, which the process reads again every second
 */
public record OwnClock(Path file) {
    /** Returns the library of Debian's package faketime, if it is installed. */
    public static Optional<Path> library() {
        return Stream.of("x86_64-linux-gnu", "aarch64-linux-gnu")
                .map(platform -> Path.of("/usr/lib", platform, "faketime/libfaketimeMT.so.1"))
                .filter(Files::exists)
                .findFirst();
    }

    /** Sets the clock whose file is in this folder. */
    public static OwnClock shiftedBy(Duration offset, Path folder) {
        try {
            Path next = Files.createDirectories(folder).resolve("clock.next");
            Files.writeString(next, String.format(Locale.ROOT, "%+d\n", offset.toSeconds()));
            return new OwnClock(Files.move(next, folder.resolve("clock"), StandardCopyOption.ATOMIC_MOVE));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot set the clock in " + folder, e);
        }
    }

    /** Returns the words before a command that give it this clock. */
    public List<String> commandPrefix() {
        return List.of(
                "env",
                "LD_PRELOAD=" + library().orElseThrow(() -> new IllegalStateException("faketime is not installed")),
                "FAKETIME_TIMESTAMP_FILE=" + file,
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                // A killed process would leave its shared memory behind.
                "FAKETIME_DISABLE_SHM=1");
    }
}
