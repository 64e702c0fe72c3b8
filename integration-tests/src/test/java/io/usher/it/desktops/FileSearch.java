package io.usher.it.desktops;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Searches the files of running programs, which may rename or delete them meanwhile. */
final class FileSearch extends SimpleFileVisitor<Path> {
    private final Collection<String> texts;
    private final List<Path> found = new ArrayList<>();

    private FileSearch(Collection<String> texts) {
        this.texts = texts;
    }

    /** Returns the files below these folders that contain one of these ASCII texts. */
    static List<Path> filesWith(Collection<String> texts, List<Path> folders) throws IOException {
        FileSearch search = new FileSearch(texts);
        for (Path folder : folders) {
            Files.walkFileTree(folder, search);
        }
        return search.found;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        try {
            if (attributes.isRegularFile()
                    && texts.stream().anyMatch(Files.readString(file, StandardCharsets.ISO_8859_1)::contains)) {
                found.add(file);
            }
            return FileVisitResult.CONTINUE;
        } catch (IOException e) {
            return visitFileFailed(file, e);
        }
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        if (failure instanceof NoSuchFileException) {
            return FileVisitResult.CONTINUE;
        }
        throw failure;
    }
}
