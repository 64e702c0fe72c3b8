package io.usher.node.wire.direct;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.net.InetAddresses;
import io.usher.node.config.Address;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * Transports with TLS, each through a process of {@code openssl s_client}. A JVM that has just started interprets its
 * cryptography, and takes twenty times as long for a handshake.
 *
 * <p>A tunnel checks the authority, name, dates and purpose of the server's certificate. It may refuse more than the
 * JDK does, since the JDK tries next.
 */
public final class OpensslTunnels implements Transport.Factory {

    /** Bytes pass unchanged, and s_client ends with its input, so also when the command is killed. */
    private static final List<String> AS_A_PIPE = List.of("s_client", "-quiet", "-no_ign_eof", "-nocommands");

    private static final List<String> PROTOCOLS = List.of("-tls1_3", "-alpn", "h2");

    /** Without -verify_return_error, s_client accepts any certificate. OpenSSL 1 fails at -no-CAstore. */
    private static final List<String> VERIFICATION =
            List.of("-verify_return_error", "-auth_level", "2", "-no-CApath", "-no-CAstore");

    /** OpenSSL would pass over a list of revoked certificates, and would read formats that other calls refuse. */
    private static final Pattern USUAL_PEM =
            Pattern.compile("(?:-----BEGIN (CERTIFICATE|PRIVATE KEY)-----[A-Za-z0-9+/=\\s]++-----END \\1-----\\s*+)++");

    private final List<String> command;

    private OpensslTunnels(List<String> command) {
        this.command = List.copyOf(command);
    }

    /**
     * Returns tunnels that trust these authorities alone, and show the certificate if there is one.
     *
     * @return empty without the program, behind a proxy, and if a file has anything but certificates and keys in PEM
     */
    public static Optional<OpensslTunnels> find(
            Map<String, String> environment, Path authorities, Optional<Path> certificate, Optional<Path> key) {
        Optional<Path> program = program(environment.getOrDefault("PATH", ""));
        if (program.isEmpty() || System.getProperty("https.proxyHost") != null) {
            return Optional.empty();
        }
        List<String> command = new ArrayList<>(List.of(program.get().toString()));
        command.addAll(AS_A_PIPE);
        command.addAll(PROTOCOLS);
        command.addAll(VERIFICATION);
        try {
            command.addAll(List.of("-CAfile", usual(authorities)));
            if (certificate.isPresent() && key.isPresent()) {
                String chain = usual(certificate.get());
                command.addAll(List.of("-cert", chain, "-cert_chain", chain, "-key", usual(key.get())));
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(OpensslTunnels.class).debug("TLS is left to the JDK", e);
            return Optional.empty();
        }
        return Optional.of(new OpensslTunnels(command));
    }

    /** Relative folders of the search path are skipped: the current directory may belong to anybody. */
    private static Optional<Path> program(String searchPath) {
        for (String directory : searchPath.split(File.pathSeparator, -1)) {
            if (directory.startsWith("/") && new File(directory, "openssl").canExecute()) {
                return Optional.of(Path.of(directory, "openssl"));
            }
        }
        return Optional.empty();
    }

    /** Returns a name that means the same file in another process, which /dev/stdin does not. */
    private static String usual(Path file) throws IOException {
        // A pipe can be read only once.
        if (!Files.isRegularFile(file)
                || !USUAL_PEM
                        .matcher(new String(Files.readAllBytes(file), ISO_8859_1))
                        .matches()) {
            throw new IOException(file + " is no file with nothing but certificates and keys in PEM");
        }
        return file.toRealPath().toString();
    }

    @Override
    public Transport create(Address server) throws IOException {
        List<String> whole = new ArrayList<>(command);
        whole.add(InetAddresses.isInetAddress(server.host()) ? "-verify_ip" : "-verify_hostname");
        whole.addAll(List.of(server.host(), "-connect", server.toString()));
        // The JDK has the words for whatever goes wrong.
        return new Tunnel(new ProcessBuilder(whole)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start());
    }

    @Override
    public String scheme() {
        return "https";
    }

    private record Tunnel(Process process) implements Transport {
        @Override
        public void connect() {
            // The process connects by itself.
        }

        @Override
        public InputStream input() {
            return process.getInputStream();
        }

        @Override
        public OutputStream output() {
            return process.getOutputStream();
        }

        /** A JVM that ends would wait 300 ms for the thread that waits for the process. */
        @Override
        public void close() {
            try {
                process.destroyForcibly().waitFor();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
