package io.usher.node.agent.health;

import io.usher.node.agent.session.MountTable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads which folders a machine mounts at boot or on demand: by fstab, by enabled units of systemd, or by autofs. */
final class ExpectedMounts {
    private static final Pattern UNIT_ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");

    private final Path root;
    private final SortedMap<String, String> points = new TreeMap<>();

    private ExpectedMounts(Path root) {
        this.root = root;
    }

    /** Returns the file or unit that asks for each mount point. */
    static Map<String, String> read(Path root) throws IOException {
        ExpectedMounts expected = new ExpectedMounts(root);
        expected.readFstab();
        expected.readUnits();
        expected.readAutofs();
        return expected.points;
    }

    private void readFstab() throws IOException {
        for (List<String> entry : entries(file("/etc/fstab"))) {
            List<String> options = entry.size() > 3 ? List.of(entry.get(3).split(",", -1)) : List.of();
            if (!options.contains("noauto") || options.contains("x-systemd.automount")) {
                add(MountTable.unescaped(entry.get(1)), "/etc/fstab");
            }
        }
    }

    /** A unit is named after its mount point. Those that the distribution enables, such as tmp.mount, are optional. */
    private void readUnits() throws IOException {
        Path units = file("/etc/systemd/system");
        for (Path wanted : list(units, "*.{wants,requires}")) {
            for (Path link : list(wanted, "*.{mount,automount}")) {
                String name = link.getFileName().toString();
                Path own = units.resolve(name);
                boolean isMasked = Files.exists(own) && !Files.isRegularFile(own);
                if (Files.exists(link) && !isMasked) {
                    String escaped =
                            "/" + name.substring(0, name.lastIndexOf('.')).replace('-', '/');
                    add(
                            UNIT_ESCAPE
                                    .matcher(escaped)
                                    .replaceAll(code -> Matcher.quoteReplacement(
                                            Character.toString(Integer.parseInt(code.group(1), 16)))),
                            name);
                }
            }
        }
    }

    /** Removing autofs leaves its maps behind. */
    private void readAutofs() throws IOException {
        if (!Files.exists(file("/usr/sbin/automount"))) {
            return;
        }
        List<Path> masters = new ArrayList<>(list(file("/etc/auto.master.d"), "*.autofs"));
        masters.add(file("/etc/auto.master"));
        for (Path master : masters) {
            for (List<String> entry : entries(master)) {
                String map = entry.get(1).replaceFirst("^file(,sun)?:", "");
                if (entry.get(0).equals("/-")) {
                    entries(file(map.startsWith("/") ? map : "/etc/" + map))
                            .forEach(direct -> add(direct.get(0), "autofs"));
                } else if (!map.equals("-null")) {
                    add(entry.get(0), "autofs");
                }
            }
        }
    }

    private void add(String point, String source) {
        String plain = point.replaceAll("/+", "/").replaceFirst("/$", "");
        if (plain.startsWith("/")) {
            points.putIfAbsent(plain, source);
        }
    }

    private Path file(String absolute) {
        return root.resolve(absolute.substring(1));
    }

    /** The lines that have at least two fields. */
    private static List<List<String>> entries(Path table) throws IOException {
        return MountTable.lines(table).stream()
                .map(line -> List.of(line.strip().split("\\s+", -1)))
                .filter(fields -> fields.size() > 1 && !fields.get(0).startsWith("#"))
                .toList();
    }

    private static List<Path> list(Path folder, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, glob)) {
                files.forEach(found::add);
            }
        }
        return found;
    }
}
