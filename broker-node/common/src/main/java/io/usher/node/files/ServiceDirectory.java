package io.usher.node.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.stream.Stream;

/**
 * A directory in which root works although a service can write there. A compromised service could leave links in it to
 * make root overwrite or hand over other files.
 *
 * @param path may itself be a link, such as to another disk, since only root can write to its parent
 */
public record ServiceDirectory(Path path) {

    /**
     * Checks that it holds only directories and regular files with a single name, if it exists.
     *
     * @throws IOException naming the first link or special file
     */
    public void requireNoLinks() throws IOException {
        if (!Files.exists(path)) {
            return;
        }
        List<Path> files;
        try (Stream<Path> found = Files.walk(path.toRealPath())) {
            files = found.toList();
        }
        for (Path file : files) {
            BasicFileAttributes kind = Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS);
            boolean isPlain = kind.isRegularFile()
                    && Files.getAttribute(file, "unix:nlink", NOFOLLOW_LINKS).equals(1);
            if (!kind.isDirectory() && !isPlain) {
                throw new IOException(file + " is a link or a special file; find out who made it, and remove it");
            }
        }
    }

    /**
     * Changes the owner of the directory and of all that is in it. Each file is opened relative to its open directory,
     * so a link that appears meanwhile is not followed either.
     *
     * @throws IOException also when it holds a link
     */
    public void giveTo(UserPrincipal user, GroupPrincipal group) throws IOException {
        requireNoLinks();
        try (DirectoryStream<Path> opened = Files.newDirectoryStream(path)) {
            if (!(opened instanceof SecureDirectoryStream<Path> directory)) {
                throw new IOException("this system cannot change the owner of " + path + " safely");
            }
            give(directory, user, group);
        }
    }

    private static void give(SecureDirectoryStream<Path> directory, UserPrincipal user, GroupPrincipal group)
            throws IOException {
        for (Path entry : directory) {
            Path name = entry.getFileName();
            PosixFileAttributeView file =
                    directory.getFileAttributeView(name, PosixFileAttributeView.class, NOFOLLOW_LINKS);
            if (file.readAttributes().isDirectory()) {
                try (SecureDirectoryStream<Path> inner = directory.newDirectoryStream(name, NOFOLLOW_LINKS)) {
                    give(inner, user, group);
                }
            } else {
                give(file, user, group);
            }
        }
        give(directory.getFileAttributeView(PosixFileAttributeView.class), user, group);
    }

    private static void give(PosixFileAttributeView file, UserPrincipal user, GroupPrincipal group) throws IOException {
        file.setOwner(user);
        file.setGroup(group);
    }
}
