package io.usher.node.agent.catalog;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The themes of desktops, which hold standard icons such as "utilities-terminal". A theme can have a hundred thousand
 * files, so they are looked up and not listed.
 */
final class IconThemes {

    private static final int MAX_DIRECTORIES = 1_000;

    private final List<File> directories;

    IconThemes(SearchPaths paths) {
        directories = paths.data().stream()
                .flatMap(data -> subdirectories(data.resolve("icons").toFile()))
                .filter(theme ->
                        !theme.getName().equals("hicolor") && !theme.getName().equals("HighContrast"))
                .flatMap(IconThemes::subdirectories)
                .flatMap(IconThemes::subdirectories)
                .limit(MAX_DIRECTORIES)
                .toList();
    }

    private static Stream<File> subdirectories(File directory) {
        return Stream.ofNullable(directory.listFiles(File::isDirectory))
                .flatMap(Stream::of)
                .sorted();
    }

    /** Returns the files of an icon, lazily. */
    Stream<Path> find(String name) {
        if (name.isEmpty() || name.contains("/")) {
            return Stream.empty();
        }
        return directories.stream()
                .flatMap(directory -> Stream.of(new File(directory, name + ".png"), new File(directory, name + ".svg")))
                .filter(File::isFile)
                .map(File::toPath);
    }
}
