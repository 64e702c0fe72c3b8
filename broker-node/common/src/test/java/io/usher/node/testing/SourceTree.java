package io.usher.node.testing;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds files of the repository, whichever module a test runs in. */
public final class SourceTree {
    private SourceTree() {}

    /** Resolves a path against the root of the repository. */
    public static Path resolve(String path) {
        Path start = Path.of("").toAbsolutePath();
        for (Path folder = start; folder != null; folder = folder.getParent()) {
            if (Files.isDirectory(folder.resolve(".mvn"))) {
                return folder.resolve(path);
            }
        }
        throw new IllegalStateException("tests must run inside the repository, not in " + start);
    }
}
