package io.usher.node.enrollment;

import com.google.common.hash.Hashing;
import io.usher.node.pki.PemFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Notes which machine a host's key belongs to, so that a clone of its disk does not speak for the host. It guards
 * against a mistake, not against root on the clone. Machines without systemd are not told apart: a container has the
 * ids of its image and of whatever node runs it.
 *
 * @param root of the machine
 * @param directory has the key
 */
public record KeyOwner(Path root, Path directory) {

    /** Tools that prepare a template reset the first, and hypervisors give a clone a new second. */
    private static final List<String> IDS = List.of("etc/machine-id", "sys/class/dmi/id/product_uuid");

    private Path file() {
        return directory.resolve("machine");
    }

    /** Notes this machine as the owner, unless one is noted. */
    public void claim() throws IOException {
        List<String> ids = ids();
        if (!ids.isEmpty() && !Files.exists(file())) {
            PemFiles.replace(file(), String.join("\n", ids) + "\n");
        }
    }

    /** Whether an id of this machine differs from the one that is noted. */
    public boolean isAnotherMachine() throws IOException {
        if (!Files.exists(file())) {
            return false;
        }
        List<String> noted = Files.readAllLines(file(), StandardCharsets.ISO_8859_1);
        return ids().stream()
                .filter(id -> !noted.contains(id))
                .anyMatch(id -> noted.stream().anyMatch(line -> line.startsWith(id.substring(0, id.indexOf(' ') + 1))));
    }

    /** Says what is wrong on another machine. */
    public String problem() {
        return "this machine is a clone: the key in " + directory + " belongs to another one";
    }

    /** Says what to do about it. */
    public String advice() {
        return "run 'usher host leave', which on a clone does not affect the original, and then"
                + " 'usher host join' with a new id; if the original is gone and this machine replaces it,"
                + " run 'rm " + file()
                + "' and start usher-agent";
    }

    /** Hashed, since systemd asks that the machine id is not passed on. */
    private List<String> ids() throws IOException {
        List<String> ids = new ArrayList<>();
        if (Files.isDirectory(root.resolve("run/systemd/system"))) {
            for (String name : IDS) {
                Path source = root.resolve(name);
                String id = Files.isReadable(source)
                        ? Files.readString(source, StandardCharsets.ISO_8859_1).strip()
                        : "";
                if (!id.isEmpty()) {
                    ids.add(name + " "
                            + Hashing.sha256()
                                    .hashString("usher " + id.toLowerCase(Locale.ROOT), StandardCharsets.UTF_8));
                }
            }
        }
        return ids;
    }
}
