package io.usher.it.signin;

import io.usher.it.cluster.OsProcess;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** A Squid on loopback. It admits only the names below, which it alone resolves, to loopback. */
public final class Squid implements AutoCloseable {
    public static final String PROVIDER = "login.outside.example";
    public static final String ACME = "ca.outside.example";
    public static final String CHAT = "chat.outside.example";

    private final int port = FreePorts.next(1);
    /** Not in the test's folder, which the user that Squid becomes cannot enter. */
    private final Path hosts = Files.createTempFile(
            "squid", ".hosts", PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r--r--")));

    private final OsProcess process;

    public Squid(Path folder) throws IOException {
        String names = String.join(" ", PROVIDER, ACME, CHAT);
        Files.writeString(hosts, "127.0.0.1 " + names + "\n");
        Path configuration = Files.writeString(folder.resolve("squid.conf"), """
                http_port 127.0.0.1:%d
                acl known dstdomain -n %s
                http_access allow CONNECT known
                http_access deny all
                hosts_file %s
                dns_nameservers 127.0.0.1
                visible_hostname proxy
                pinger_enable off
                cache deny all
                pid_filename none
                access_log none
                cache_log /dev/null
                netdb_filename none
                shutdown_lifetime 0 seconds
                """.formatted(port, names, hosts));
        List<String> command = List.of(
                ServerPrograms.find("squid"), "-N", "-d1", "-n", "usher" + port, "-f", configuration.toString());
        process = ServerPrograms.listening(command, port, folder.resolve("squid.log"));
    }

    /** The argument of {@code usher site config set}. */
    public String setting() {
        return "http-proxy.url=http://127.0.0.1:" + port;
    }

    public ProxySelector forBrowsers() {
        return ProxySelector.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    @Override
    public void close() throws IOException {
        process.kill();
        Files.delete(hosts);
    }
}
