package io.usher.it.desktops;

import io.usher.node.agent.logon.PamRule;
import io.usher.node.command.setup.XrdpCodecFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** The private files of a host of the lab: accounts, PAM's and xrdp's configuration, logs, homes. */
final class HostFiles {
    private static final Path ACCOUNTS = Path.of("/etc");
    private static final List<String> ACCOUNT_FILES = List.of("passwd", "group", "shadow", "gshadow");

    private final Path directory;
    private final int sessionPort;
    private final String colour;

    private HostFiles(Path directory, int sessionPort, String colour) {
        this.directory = directory;
        this.sessionPort = sessionPort;
        this.colour = colour;
    }

    /**
     * Writes the files of a host into a new directory.
     *
     * @param sessionPort port on the host's loopback where xrdp listens
     * @param colour background of its desktops
     */
    static HostFiles create(Path directory, List<LabUser> users, int sessionPort, String colour) {
        HostFiles files = new HostFiles(directory, sessionPort, colour);
        try {
            // Users pass through these folders to their homes, and can read nothing else.
            for (Path open : List.of(directory, directory.resolve("home"))) {
                Files.createDirectories(open);
                LabCommand.run(List.of("chmod", "711", open.toString()));
            }
            Files.createDirectories(directory.resolve("etc"));
            Files.createDirectories(directory.resolve("log"));
            for (String name : ACCOUNT_FILES) {
                Files.copy(ACCOUNTS.resolve(name), files.etc(name), StandardCopyOption.COPY_ATTRIBUTES);
            }
            for (LabUser user : users) {
                files.addUser(user);
            }
            LabCommand.run(
                    List.of("cp", "--archive", "/etc/xrdp", files.etc("xrdp").toString()));
            LabCommand.run(List.of(
                    "cp",
                    "--archive",
                    "--dereference",
                    "/etc/pam.d",
                    files.etc("pam.d").toString()));
            files.configure();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the files of a host into " + directory, e);
        }
        return files;
    }

    /**
     * Lays the programs of other systems over this machine's, and starts again from the settings of their xrdp.
     *
     * @param roots the uppermost last
     */
    void useSystems(List<Path> roots) {
        try {
            for (Path root : roots) {
                LabCommand.run(List.of(
                        "cp", "--archive", root + "/etc/xrdp/.", etc("xrdp").toString()));
            }
            Files.write(
                    directory.resolve("systems"),
                    roots.reversed().stream().map(Path::toString).toList());
            configure();
            Path codecs = etc("xrdp").resolve("gfx.toml");
            if (Files.exists(codecs)) {
                Files.writeString(codecs, XrdpCodecFile.tuned(Files.readString(codecs)));
            }
            // Since 0.10.2, xrdp does not read its key as root.
            Path groups = etc("group");
            Files.writeString(groups, Files.readString(groups).replaceFirst("(?m)^(ssl-cert:.*:).*", "$1xrdp"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the files of a host into " + directory, e);
        }
    }

    /** Has xrdp take one-time passwords, as after {@code usher host join}. */
    void takeOneTimePasswords(Path sourceTree) {
        Path rules = etc("pam.d").resolve(PamRule.SERVICE);
        Path program = sourceTree.resolve("broker-node/src/main/dist/lib").resolve(PamRule.PROGRAM);
        try {
            Files.writeString(rules, PamRule.of(program) + "\n" + Files.readString(rules));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot change " + rules, e);
        }
    }

    /** Has xrdp start the session helper in place of the desktop, as after {@code usher host join}. */
    void useSessionHelper() {
        set("sesman.ini", "DefaultWindowManager", DesktopHost.INSTALLATION + "/lib/session/usher-session");
        set("sesman.ini", "EnableUserWindowManager", "false");
        Path file = etc("xrdp").resolve("usher-session.conf");
        try {
            Files.writeString(file, "desktop=/etc/xrdp/startwm.sh\nuser-desktop=startwm.sh\n");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /** Leaves xrdp to start the desktop itself, as on a host that joined before there was a session helper. */
    void removeSessionHelper() {
        set("sesman.ini", "DefaultWindowManager", "/etc/xrdp/startwm.sh");
        // Applications then need the alternate shell, which is off by default on Debian 13.
        Path ini = etc("xrdp").resolve("sesman.ini");
        try {
            Files.writeString(
                    ini, Files.readString(ini).replace("[Security]\n", "[Security]\nAllowAlternateShell=true\n"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot change " + ini, e);
        }
    }

    Path directory() {
        return directory;
    }

    Path log(String name) {
        return directory.resolve("log").resolve(name);
    }

    private Path etc(String name) {
        return directory.resolve("etc").resolve(name);
    }

    private void addUser(LabUser user) throws IOException {
        Path home = Files.createDirectories(directory.resolve("home").resolve(user.name()));
        String hash = LabCommand.run(user.password(), List.of("openssl", "passwd", "-6", "-stdin"))
                .strip();
        append("passwd", user.name() + ":x:" + user.id() + ":" + user.id() + "::" + home + ":/bin/bash");
        append("group", user.name() + ":x:" + user.id() + ":");
        append("shadow", user.name() + ":" + hash + ":19000:0:99999:7:::");
        append("gshadow", user.name() + ":!::");
        LabCommand.run(List.of("chown", user.id() + ":" + user.id(), home.toString()));
    }

    private void append(String file, String line) throws IOException {
        Files.writeString(etc(file), line + "\n", StandardOpenOption.APPEND);
    }

    /** Changes a setting in one of xrdp's own files, in any section. */
    void set(String file, String key, String value) {
        Path path = etc("xrdp").resolve(file);
        try {
            List<String> before = Files.readAllLines(path);
            List<String> after = before.stream()
                    .map(line -> line.startsWith(key + "=") ? key + "=" + value : line)
                    .toList();
            if (after.stream().noneMatch((key + "=" + value)::equals)) {
                throw new IllegalStateException("expected a line " + key + "=… in " + path + ", found none");
            }
            Files.write(path, after);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot change " + path, e);
        }
    }

    /** Writes the script that starts a desktop with this background. */
    void setBackground(String colour) throws IOException {
        Files.writeString(etc("xrdp").resolve("startwm.sh"), """
                #!/bin/sh
                # A desktop that says where it is, whose it is, and since when. The window manager comes first: what
                # begins before it may stay without a place on the screen.
                xsetroot -solid '%s'
                exec openbox --startup "sh /etc/xrdp/card.sh"
                """.formatted(colour));
    }

    private void configure() throws IOException {
        Path xrdp = etc("xrdp").resolve("xrdp.ini");
        List<String> lines;
        try (Stream<String> before = Files.lines(xrdp)) {
            // Only the RDP listener may reach xrdp, which listens on the loopback address of its host.
            lines = before.map(line -> line.startsWith("port=3389") ? "port=tcp://127.0.0.1:" + sessionPort : line)
                    .toList();
        }
        Files.write(xrdp, lines);
        setBackground(colour);
        Files.writeString(etc("xrdp").resolve("card.sh"), """
                exec xterm -fa Monospace -fs 16 -geometry 48x9+60+60 -e sh -c '
                  echo "host:  $(hostname)"; echo "user:  $(id -un)"; echo "since: $(date +%T)"; exec sh'
                """);
    }
}
