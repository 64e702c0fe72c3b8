package io.usher.node.agent.logon;

import com.google.common.base.Splitter;
import io.usher.core.model.security.SiteDomain;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the domain to which this machine has been joined, in the configuration of sssd or winbind. */
final class AccountDomain {
    private static final Pattern WINBIND = Pattern.compile("^\\s*passwd:[^#\\n]*\\bwinbind\\b", Pattern.MULTILINE);
    private static final Splitter LIST = Splitter.on(',').trimResults().omitEmptyStrings();

    private AccountDomain() {}

    /**
     * Returns the domain; empty if the host has none, or several of which none is the default.
     *
     * @param etc the folder {@code /etc}
     */
    static Optional<SiteDomain> read(Path etc) throws IOException {
        if (WINBIND.matcher(text(etc.resolve("nsswitch.conf"))).find()) {
            Map<String, String> samba = settings(List.of(etc.resolve("samba/smb.conf")));
            String workgroup = samba.getOrDefault("global/workgroup", "");
            return SiteDomain.of(samba.getOrDefault("global/realm", workgroup), workgroup);
        }
        Map<String, String> sssd = settings(filesOfSssd(etc.resolve("sssd")));
        List<String> domains = LIST.splitToList(sssd.getOrDefault("sssd/domains", ""));
        return Optional.ofNullable(sssd.get("sssd/default_domain_suffix"))
                .or(() -> domains.stream()
                        .filter(domain -> domains.size() == 1 || hasShortNames(sssd, domain))
                        .findFirst()
                        // A label such as "default" that appears in no name says nothing about the domain.
                        .filter(domain -> domain.contains(".") || !hasShortNames(sssd, domain)))
                .flatMap(domain -> SiteDomain.of(domain, ""));
    }

    private static boolean hasShortNames(Map<String, String> sssd, String domain) {
        return !"true".equals(sssd.get("domain/" + domain + "/use_fully_qualified_names"));
    }

    private static List<Path> filesOfSssd(Path folder) throws IOException {
        Path snippets = folder.resolve("conf.d");
        try (Stream<Path> found = Files.isReadable(snippets) ? Files.list(snippets) : Stream.empty()) {
            return Stream.concat(
                            Stream.of(folder.resolve("sssd.conf")),
                            found.filter(file -> file.toString().endsWith(".conf"))
                                    .sorted())
                    .toList();
        }
    }

    /** Returns the values by section/key, all in lower case. A later file takes precedence. */
    private static Map<String, String> settings(List<Path> files) throws IOException {
        Map<String, String> settings = new HashMap<>();
        for (Path file : files) {
            String section = "";
            for (String line : text(file)
                    .toLowerCase(Locale.ROOT)
                    .lines()
                    .map(String::strip)
                    .toList()) {
                int equals = line.indexOf('=');
                if (line.startsWith("[") && line.endsWith("]")) {
                    section = line.substring(1, line.length() - 1).strip();
                } else if (equals > 0) {
                    settings.put(
                            section + "/" + line.substring(0, equals).strip(),
                            line.substring(equals + 1).strip());
                }
            }
        }
        return settings;
    }

    /** Most hosts lack these files, and an agent that is not root may not read those of sssd. */
    private static String text(Path file) throws IOException {
        return Files.isReadable(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    }
}
