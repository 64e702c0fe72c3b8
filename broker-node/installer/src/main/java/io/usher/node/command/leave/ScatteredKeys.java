package io.usher.node.command.leave;

import io.usher.node.agent.session.MountTable;
import io.usher.node.files.XrdpSettings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the keys on this machine's disks that have no fixed place: the logins of people, and xrdp's key. */
final class ScatteredKeys {

    private static final int HOME_FIELD = 5;
    private static final Charset FILE_NAMES = Charset.forName(System.getProperty("sun.jnu.encoding"));

    private final Path root;
    private final MountTable mounts;

    ScatteredKeys(Path root) throws IOException {
        this.root = root.toAbsolutePath();
        this.mounts = new MountTable(this.root);
    }

    /** The files and directories themselves, not the links to them. */
    List<Path> find() throws IOException {
        List<Path> found = new ArrayList<>();
        for (String home : homes()) {
            String logins = home + "/.config/usher";
            // A file server's folders are not in the image, and their owners use them elsewhere.
            if (!mounts.isRemote(logins) && isOwnDirectory(real(logins), real(home))) {
                found.add(real(logins));
            }
        }
        Path settings = root.resolve("etc/xrdp/xrdp.ini");
        XrdpSettings xrdp = XrdpSettings.parse(Files.exists(settings) ? text(settings) : "");
        Stream.of(setting(xrdp, "key_file", "/etc/xrdp/key.pem"), setting(xrdp, "certificate", "/etc/xrdp/cert.pem"))
                .filter(file -> !mounts.isRemote(file))
                .map(this::real)
                .filter(Files::isRegularFile)
                .forEach(found::add);
        return found;
    }

    /** Like xrdp, which ignores a path that is not absolute. */
    private static String setting(XrdpSettings xrdp, String key, String byDefault) {
        return xrdp.get(XrdpSettings.GLOBALS, key)
                .filter(file -> file.startsWith("/"))
                .orElse(byDefault);
    }

    /** A user's link must not make root delete another directory, such as /etc/usher. */
    private static boolean isOwnDirectory(Path logins, Path home) {
        return Files.isDirectory(logins)
                && logins.endsWith("usher")
                && (logins.startsWith(home) || logins.endsWith(".config/usher"));
    }

    /** Those of local accounts, and whatever is in /home: also as /home/DOMAIN/USER, which winbind uses. */
    private Set<String> homes() throws IOException {
        Set<String> homes = new TreeSet<>(children("/home"));
        for (String parent : List.copyOf(homes)) {
            homes.addAll(children(parent));
        }
        Path accounts = root.resolve("etc/passwd");
        if (Files.exists(accounts)) {
            text(accounts)
                    .lines()
                    .map(line -> line.split(":", -1))
                    .filter(fields -> fields.length > HOME_FIELD)
                    .map(fields -> fields[HOME_FIELD])
                    .filter(home -> home.matches("/[ -~]+"))
                    .forEach(homes::add);
        }
        return homes;
    }

    private List<String> children(String folder) throws IOException {
        if (mounts.isRemote(folder) || !Files.isDirectory(real(folder)) || !Files.isReadable(real(folder))) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(real(folder))) {
            return children.map(child -> folder + "/" + child.getFileName())
                    // Java cannot name every file in every locale.
                    .filter(FILE_NAMES.newEncoder()::canEncode)
                    .toList();
        }
    }

    private Path real(String path) {
        return root.resolve(mounts.resolved(path).substring(1));
    }

    private static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }
}
