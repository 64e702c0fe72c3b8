package io.usher.node.agent.session;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A copy of what a real xrdp 0.9.21 host shows in /proc: alice on display 10 and bob on 11, alice attached. */
abstract class SampleProc {
    static final long USER = 61_001;
    static final String SOCKETS = """
            Num       RefCount Protocol Flags    Type St Inode Path
            0000000023d98818: 00000002 00000000 00010000 0001 01 10037 /run/xrdp/sockdir/xrdp_display_10
            00000000db0bedcb: 00000002 00000000 00000000 0002 01 10038 /run/xrdp/sockdir/xrdp_disconnect_display_10
            00000000fc555957: 00000002 00000000 00010000 0001 01  9015 /run/xrdp/sockdir/xrdp_chansrv_audio_in_socket_10
            00000000c42fad15: 00000003 00000000 00000000 0001 03  8995 /run/xrdp/sockdir/xrdp_chansrv_socket_11
            00000000770291ca: 00000003 00000000 00000000 0001 03 10046 /run/xrdp/sockdir/xrdp_display_10
            0000000023d98819: 00000002 00000000 00010000 0001 01 10137 /run/xrdp/sockdir/xrdp_display_11
            """;

    @TempDir
    Path proc;

    final List<String> signals = new ArrayList<>();
    Duration now = Duration.ofMinutes(15);
    String ss = "u_str ESTAB 0 0 /run/xrdp/sockdir/xrdp_display_10 10046 * 10045\n";
    XrdpSessionSource source = new XrdpSessionSource(() -> now);

    @BeforeEach
    void copyTheHost() throws IOException {
        process(1, 0, "bash", 10);
        process(17, 1, "xrdp-sesman", 100);
        process(18, 1, "xrdp", 101);
        process(63, 18, "xrdp", 81_000);
        process(64, 17, "xrdp-sesman", 81_100);
        process(65, 64, "openbox", 81_340);
        process(66, 64, "Xorg", 81_354, "/usr/lib/xorg/Xorg", ":10", "-auth", ".Xauthority");
        process(74, 64, "xrdp-chansrv", 81_360);
        process(75, 65, "xterm", 81_370);
        process(80, 17, "xrdp-sesman", 82_000);
        process(81, 80, "sh (start) wm", 82_010);
        process(82, 80, "Xorg", 82_020, "/usr/lib/xorg/Xorg", ":11");
        // A desktop of the machine's own, which is none of ours.
        process(90, 1, "Xorg", 50, "/usr/lib/xorg/Xorg", ":0");
        Files.createDirectory(proc.resolve("net"));
        Files.writeString(proc.resolve("net/unix"), SOCKETS);
        sockets(66, 10037, 10046);
        sockets(82, 10137);
        source = sourceWith(OwnerNames.real());
    }

    XrdpSessionSource sourceWith(OwnerNames owners) {
        return new XrdpSessionSource(proc, owners, () -> ss, recorded(), () -> now);
    }

    /** Adds or replaces a process. xrdp's daemons belong to root. */
    void process(long pid, long parent, String name, long startTicks, String... arguments) throws IOException {
        Path directory = Files.createDirectories(proc.resolve(Long.toString(pid)));
        Files.writeString(
                directory.resolve("stat"),
                pid + " (" + name + ") S " + parent + " 0".repeat(17) + " " + startTicks + " 315527168 18100\n");
        Files.writeString(directory.resolve("cmdline"), String.join("\0", arguments));
        runs(pid, name.matches("xrdp(-ses.*)?") ? 0 : USER, "/usr/sbin/" + name);
    }

    void runs(long pid, long uid, String executable) throws IOException {
        Files.writeString(
                proc.resolve(pid + "/status"), "Name:\tx\nState:\tS (sleeping)\nUid:\t" + uid + "\t0\t0\t0\n");
        Files.deleteIfExists(proc.resolve(pid + "/exe"));
        Files.createSymbolicLink(proc.resolve(pid + "/exe"), Path.of("." + executable));
    }

    void remove(long pid) throws IOException {
        MoreFiles.deleteRecursively(proc.resolve(Long.toString(pid)));
    }

    void sockets(long pid, long... inodes) throws IOException {
        Path descriptors = Files.createDirectory(proc.resolve(pid + "/fd"));
        for (long inode : inodes) {
            Files.createSymbolicLink(descriptors.resolve("" + inode), Path.of("socket:[" + inode + "]"));
        }
    }

    static HostConnection from(int port) {
        InetAddress local = InetAddress.getLoopbackAddress();
        return new HostConnection(new InetSocketAddress(local, port), new InetSocketAddress(local, 3390));
    }

    private ProcessSignals recorded() {
        return new ProcessSignals() {
            @Override
            public boolean terminate(long pid) {
                return signals.add("TERM " + pid);
            }

            @Override
            public boolean kill(long pid) {
                return signals.add("KILL " + pid);
            }
        };
    }
}
