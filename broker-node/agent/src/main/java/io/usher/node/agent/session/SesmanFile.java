package io.usher.node.agent.session;

import com.google.common.primitives.Ints;
import io.usher.node.files.XrdpSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads {@code sesman.ini}, the configuration of xrdp's session manager. */
public final class SesmanFile {
    /** Where the session manager looks by default. */
    public static final Path DEFAULT = Path.of("/etc/xrdp/sesman.ini");

    private static final long MAX_BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(SesmanFile.class);
    private static final int DEFAULT_PORT = 3350;
    private static final String DEFAULT_SOCKET = "sesman.socket";
    /** Debian's, and that of xrdp's own build. */
    private static final List<Path> SOCKET_DIRECTORIES = List.of(Path.of("/run/xrdp/sockdir"), Path.of("/run/xrdp"));

    private SesmanFile() {}

    /** Returns where the session manager of this machine may listen, the most likely place first. */
    public static List<SocketAddress> addresses() {
        try {
            return addresses(read(DEFAULT));
        } catch (IOException e) {
            LOG.debug("cannot read {}; assuming its defaults: {}", DEFAULT, e.toString());
            return addresses("");
        }
    }

    /** xrdp 0.9 listens at a TCP port. Later versions use a Unix socket, even if the file still has the old port. */
    static List<SocketAddress> addresses(String text) {
        String listen = section(text, "Globals").getOrDefault("listenport", "");
        Optional<Integer> port =
                Optional.ofNullable(Ints.tryParse(listen)).filter(number -> number > 0 && number <= 0xFFFF);
        String name = port.isEmpty() && listen.matches("[!-~]+") ? listen : DEFAULT_SOCKET;
        Stream<SocketAddress> tcp =
                Stream.of("127.0.0.1", "::1").map(host -> new InetSocketAddress(host, port.orElse(DEFAULT_PORT)));
        Stream<SocketAddress> unix =
                SOCKET_DIRECTORIES.stream().map(directory -> UnixDomainSocketAddress.of(directory.resolve(name)));
        return (port.isPresent() ? Stream.concat(tcp, unix) : Stream.concat(unix, tcp))
                .distinct()
                .toList();
    }

    /** Whether a restarted session manager finds the running sessions again, by the sockets in this directory. */
    static boolean isRestartable() {
        return addresses().stream()
                .anyMatch(address -> address instanceof UnixDomainSocketAddress socket
                        && Files.isDirectory(Path.of(socket.getPath() + ".r")));
    }

    /** Returns the text of the file. */
    public static String read(Path file) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException("expected at most " + MAX_BYTES + " bytes, found " + Files.size(file));
        }
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    /** Returns the settings of a section, by key in lower case. The last one of a key counts, as for xrdp. */
    public static Map<String, String> section(String text, String name) {
        return XrdpSettings.parse(text).section(name);
    }
}
