package io.usher.node.agent.gnome;

import io.usher.node.pki.Credentials;
import io.usher.node.pki.PemFiles;
import io.usher.node.pki.SelfSigned;
import io.usher.node.rdp.server.RdpServer;
import io.usher.node.tls.TlsIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Where the parts of a GNOME host meet. The units of the package usher-host-gnome name the same places. */
public final class GnomeFiles {
    private static final Path RUNTIME = Path.of("/run/usher-gnome");

    /** Of the RDP server. */
    public static final Path RDP_SOCKET = RUNTIME.resolve("rdp.socket");

    /** Has a folder for each desktop, which outlives the agent. */
    public static final Path DESKTOPS = RUNTIME.resolve("desktops");

    /** Where the RDP server asks the agent. */
    static final Path LOGON_SOCKET = RUNTIME.resolve("logon.socket");

    /** Beside the agent's keys, so that sealing and leaving take it along. */
    private static final Path KEYS = Path.of("/var/lib/usher-agent/rdp");

    private static final Duration VALIDITY = Duration.ofDays(3650);

    /** What a desktop needs. gnome-remote-desktop aborts if it cannot mount the clipboard's files. */
    private static final List<String> REQUIRED = List.of(
            "/usr/lib/systemd/system/usher-rdp.service",
            "/usr/bin/gnome-session",
            "/usr/bin/gnome-shell",
            "/usr/libexec/gnome-remote-desktop-daemon",
            "/dev/fuse");

    private GnomeFiles() {}

    /** Returns what a desktop needs, and this machine lacks. */
    public static List<String> missing() {
        return REQUIRED.stream().filter(file -> Files.notExists(Path.of(file))).toList();
    }

    /** Creates what is not there yet, and returns the certificate that clients see. */
    public static X509Certificate prepare(String host) throws IOException {
        for (Path folder : List.of(RUNTIME, DESKTOPS)) {
            Files.setPosixFilePermissions(
                    Files.createDirectories(folder), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        // gnome-remote-desktop insists on TLS, also behind a socket that is private. So this key is no secret.
        var _ = readOrCreate(RUNTIME, "screen", host);
        for (String file : List.of("screen.crt", "screen.key")) {
            Files.setPosixFilePermissions(RUNTIME.resolve(file), PosixFilePermissions.fromString("rw-r--r--"));
        }
        PemFiles.makeDirectory(KEYS);
        return readOrCreate(KEYS, RdpServer.CREDENTIALS, host);
    }

    private static X509Certificate readOrCreate(Path folder, String name, String host) throws IOException {
        Path certificate = folder.resolve(name + ".crt");
        Path key = folder.resolve(name + ".key");
        if (Files.notExists(certificate)) {
            Credentials created = SelfSigned.of(host, Instant.now(), VALIDITY);
            PemFiles.replaceSecret(key, PemFiles.text(created.key()));
            PemFiles.replace(certificate, PemFiles.text(created.certificate()));
        }
        try {
            return TlsIdentity.read(certificate, key).chain().getFirst();
        } catch (GeneralSecurityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
