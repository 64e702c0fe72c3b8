package io.usher.node.backup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.protobuf.ByteString;
import io.usher.node.files.AtomicFile;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Optional;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * A file or directory in a backup.
 *
 * @param name its path relative to the root of the machine
 * @param permissions as in {@code rw-r-----}
 * @param content empty for a directory
 */
public record SavedFile(String name, String owner, String group, String permissions, Optional<ByteString> content) {

    static final String UNFINISHED = ".new";

    static SavedFile of(Path root, Path file, LinkOption... links) throws IOException {
        PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class, links);
        Optional<ByteString> content = Optional.empty();
        if (attributes.isRegularFile()) {
            try (InputStream in = Files.newInputStream(file, links)) {
                content = Optional.of(ByteString.copyFrom(in.readNBytes(BackupArchive.MAX_KEY_BYTES)));
            }
        } else if (!attributes.isDirectory()) {
            throw new IOException(file + " is neither a file nor a directory");
        }
        return new SavedFile(
                root.relativize(file).toString(),
                attributes.owner().getName(),
                attributes.group().getName(),
                PosixFilePermissions.toString(attributes.permissions()),
                content);
    }

    static SavedFile readFrom(DataInputStream in) throws IOException {
        return new SavedFile(
                in.readUTF(),
                in.readUTF(),
                in.readUTF(),
                in.readUTF(),
                in.readBoolean() ? Optional.of(ByteString.copyFrom(in.readNBytes(in.readInt()))) : Optional.empty());
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeUTF(name);
        out.writeUTF(owner);
        out.writeUTF(group);
        out.writeUTF(permissions);
        out.writeBoolean(content.isPresent());
        if (content.isPresent()) {
            out.writeInt(content.get().size());
            content.get().writeTo(out);
        }
    }

    public SavedFile withText(String text) {
        return new SavedFile(name, owner, group, permissions, Optional.of(ByteString.copyFromUtf8(text)));
    }

    public boolean existsIn(Path root) {
        return Files.exists(root.resolve(name), NOFOLLOW_LINKS);
    }

    /** Creates it unless it exists, so that a repeated restore keeps an administrator's corrections. */
    public void restoreIn(Path root) throws IOException {
        if (existsIn(root)) {
            return;
        }
        Path file = root.resolve(name).toAbsolutePath();
        Files.createDirectories(file.getParent());
        AtomicFile.replace(file, UNFINISHED, next -> {
            if (content.isPresent()) {
                create(next, content.get());
            } else {
                Files.createDirectory(next);
            }
            setAttributes(next);
        });
        AtomicFile.sync(file.resolveSibling("."));
    }

    private static void create(Path file, ByteString bytes) throws IOException {
        try (FileChannel out = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            bytes.writeTo(Channels.newOutputStream(out));
            out.force(true);
        }
    }

    private void setAttributes(Path file) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class, NOFOLLOW_LINKS);
        view.setPermissions(PosixFilePermissions.fromString(permissions));
        if (view.getOwner().getName().equals("root")) {
            UserPrincipalLookupService users = file.getFileSystem().getUserPrincipalLookupService();
            try {
                view.setGroup(users.lookupPrincipalByGroupName(group));
                view.setOwner(users.lookupPrincipalByName(owner));
            } catch (UserPrincipalNotFoundException e) {
                LoggerFactory.getLogger(SavedFile.class)
                        .warn("{} belongs to root, because this machine has no {}:{}", name, owner, group);
            }
        }
    }
}
