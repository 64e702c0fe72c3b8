package io.usher.node.command.leave;

import com.google.common.collect.Streams;
import com.google.common.io.MoreFiles;
import io.usher.node.command.setup.SetupStep;
import io.usher.node.command.setup.WrittenConfiguration;
import io.usher.node.command.system.SystemPrograms;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Deletes what no two machines may share, and what would put a secret into an image. */
record ErasedIdentity(Path root, SystemPrograms programs) implements SetupStep {
    /** They would write their files again when the machine shuts down. */
    private static final List<String> WRITERS = List.of("systemd-random-seed.service", "sssd.service");

    /** The last part of each is a glob. The first boot makes the keys of SSH and xrdp again. */
    private static final List<String> FILES = List.of(
            "var/lib/usher-agent*",
            "etc/usher/seed",
            "root/.config/usher",
            "var/lib/dbus/machine-id",
            "etc/ssh/ssh_host_*",
            "etc/ssl/certs/ssl-cert-snakeoil.pem",
            "etc/ssl/private/ssl-cert-snakeoil.key",
            "etc/xrdp/rsakeys.ini",
            "var/lib/systemd/{random-seed,credential.secret}",
            "var/lib/dhcp/*.leases",
            "var/lib/dhcpcd/{duid,secret,*.lease*}",
            "var/lib/NetworkManager/{secret_key,*.lease}",
            "etc/krb5.keytab",
            "var/lib/sss/db/*",
            "var/lib/sss/mc/*");

    private static final String MACHINE_ID = "etc/machine-id";

    @Override
    public String what() {
        return "empty " + root.resolve(MACHINE_ID)
                + ", and delete this machine's keys, logins, leases and cached accounts";
    }

    @Override
    public List<String> details() {
        return find().stream().map(Path::toString).toList();
    }

    @Override
    public boolean isDone() {
        return false;
    }

    @Override
    public void run() {
        for (String unit : WRITERS) {
            if (programs.ask("systemctl", "is-active", unit).isPresent()) {
                programs.run("systemctl", "stop", unit);
            }
        }
        Path path = root.resolve(MACHINE_ID);
        try {
            // Empty and not missing, or systemd would ask for a locale and a password at the first boot.
            Files.writeString(path, "");
            for (Path found : find()) {
                path = found;
                MoreFiles.deleteRecursively(found);
            }
        } catch (IOException e) {
            throw WrittenConfiguration.failed(path, e);
        }
    }

    private List<Path> find() {
        try {
            return Stream.concat(
                            new ScatteredKeys(root).find().stream(),
                            FILES.stream().flatMap(glob -> find(glob).stream()))
                    .map(Path::toAbsolutePath)
                    .distinct()
                    .toList();
        } catch (IOException e) {
            throw WrittenConfiguration.failed(root, e);
        }
    }

    private List<Path> find(String glob) {
        int slash = glob.lastIndexOf('/');
        Path directory = root.resolve(glob.substring(0, slash));
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, glob.substring(slash + 1))) {
            return Streams.stream(found).sorted().toList();
        } catch (IOException e) {
            throw WrittenConfiguration.failed(directory, e);
        }
    }
}
