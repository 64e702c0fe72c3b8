package io.usher.it;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.it.cluster.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A released commit, as {@code src/test/previous-releases} lists it.
 *
 * @param level the highest feature level that it supports
 */
record EarlierRelease(String commit, FeatureLevel level) {

    private static final Path ROOT = Path.of(System.getProperty("usher.source"));

    static List<EarlierRelease> all() throws IOException {
        return Files.readAllLines(ROOT.resolve("integration-tests/src/test/previous-releases")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", 2))
                .map(fields -> new EarlierRelease(fields[0], new FeatureLevel(Integer.parseInt(fields[1]))))
                .toList();
    }

    static EarlierRelease newest() throws IOException {
        List<EarlierRelease> all = all();
        return all.get(all.size() - 1);
    }

    /** Its build, run by the JVM of this process. */
    Installation installation() {
        Path home =
                ROOT.resolve(".usher/releases").resolve(commit).toAbsolutePath().normalize();
        if (!Files.isDirectory(home)) {
            throw new IllegalStateException("release " + commit + " is not built; scripts/test builds it");
        }
        return new Installation(home, Installation.ofThisBuild().java());
    }

    /** False from a release until the first change that needs a new level: there is then no level to raise. */
    boolean hasLowerLevel() {
        return !level.covers(FeatureLevel.highest());
    }
}
