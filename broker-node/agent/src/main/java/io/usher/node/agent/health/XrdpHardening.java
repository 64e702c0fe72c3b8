package io.usher.node.agent.health;

import io.usher.node.agent.session.SesmanFile;
import io.usher.node.files.XrdpSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds the defaults of xrdp that give the holder of a ticket more than a desktop. */
public final class XrdpHardening {
    public static final Path DIRECTORY = Path.of("/etc/xrdp");
    public static final String REMEDY = "run 'usher host setup' on the host";

    private XrdpHardening() {}

    /** Returns the session types of xrdp.ini that connect to an address of the client's choice, such as vnc-any. */
    public static List<String> openProxies(XrdpSettings xrdp) {
        return xrdp.sections().stream()
                .filter(section -> xrdp.get(section, "ip")
                        .orElse("")
                        .toLowerCase(Locale.ROOT)
                        .startsWith("ask"))
                .toList();
    }

    /** Describes what the files in a directory allow; empty if they are safe. */
    public static Optional<String> problem(Path directory) {
        try {
            List<String> allowed = new ArrayList<>();
            if (read(directory.resolve("sesman.ini")).isTrue("Security", "AllowRootLogin")) {
                allowed.add("log on as root");
            }
            List<String> proxies = openProxies(read(directory.resolve("xrdp.ini")));
            if (!proxies.isEmpty()) {
                allowed.add("connect to other machines (" + String.join(", ", proxies) + ")");
            }
            return allowed.isEmpty()
                    ? Optional.empty()
                    : Optional.of("xrdp lets clients " + String.join(" and ", allowed));
        } catch (IOException e) {
            return Optional.of("cannot read xrdp's settings: " + e.getMessage());
        }
    }

    private static XrdpSettings read(Path file) throws IOException {
        return XrdpSettings.parse(SesmanFile.read(file));
    }
}
