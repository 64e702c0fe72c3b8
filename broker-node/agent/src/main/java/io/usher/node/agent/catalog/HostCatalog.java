package io.usher.node.agent.catalog;

import io.usher.node.files.ShellWords;
import io.usher.node.wire.ApplicationLists;
import io.usher.proto.v1.ApplicationAnswer.Entry;
import io.usher.proto.v1.ApplicationAnswer.Skipped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The applications that this host's menus show, as they were when it was created. Immutable. */
final class HostCatalog {
    private static final Logger LOG = LoggerFactory.getLogger(HostCatalog.class);
    private static final String EXTENSION = ".desktop";
    private static final Set<String> OTHER_TYPES = Set.of("Link", "Directory", "Service");
    /** Wine mirrors the folders of a start menu below wine/Programs. */
    private static final int MAX_DEPTH = 16;

    private static final int MAX_EXEC_LENGTH = 1024;

    private final SearchPaths paths;
    private final IconFiles icons;
    private final List<Entry> entries = new ArrayList<>();
    private final List<Skipped> skipped = new ArrayList<>();
    private final Map<String, String> iconsById = new HashMap<>();

    /** Reads the .desktop files, and skips those that are malformed. */
    HostCatalog(SearchPaths paths) throws IOException {
        this.paths = paths;
        this.icons = new IconFiles(paths);
        for (Map.Entry<String, Path> file : filesById(paths).entrySet()) {
            if (entries.size() == ApplicationLists.MAX_ENTRIES) {
                LOG.warn("only the first {} installed applications are reported", entries.size());
                break;
            }
            try {
                add(file.getKey(), DesktopFile.read(file.getValue()));
            } catch (IOException | IllegalArgumentException e) {
                LOG.debug("skipped {}: {}", file.getValue(), e.toString());
                if (skipped.size() < ApplicationLists.MAX_SKIPPED) {
                    String reason = e instanceof IOException
                            ? "it cannot be read: " + e.getMessage()
                            : String.valueOf(e.getMessage());
                    skipped.add(ApplicationLists.skipped(file.getKey(), reason));
                }
            }
        }
    }

    /** Returns the applications in order of id. */
    List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** Returns the first few files that are meant to be shown, but cannot be used. */
    List<Skipped> skipped() {
        return List.copyOf(skipped);
    }

    boolean has(String id) {
        return iconsById.containsKey(id);
    }

    /** Returns the icon of an application as a PNG. */
    Optional<byte[]> icon(String id) {
        return Optional.ofNullable(iconsById.get(id)).flatMap(icons::read);
    }

    /** The first file with an id counts, even a hidden one: that is how administrators remove a menu entry. */
    private static Map<String, Path> filesById(SearchPaths paths) throws IOException {
        Map<String, Path> files = new TreeMap<>();
        for (Path data : paths.data()) {
            Path directory = data.resolve("applications");
            for (Path file : Directories.files(directory, MAX_DEPTH)) {
                String name = directory.relativize(file).toString().replace('/', '-');
                if (name.endsWith(EXTENSION)) {
                    files.putIfAbsent(name.substring(0, name.length() - EXTENSION.length()), file);
                }
            }
        }
        return files;
    }

    private void add(String id, DesktopFile file) {
        if (!isShown(file)) {
            return;
        }
        if (!file.text("Type").equals("Application")) {
            throw new IllegalArgumentException("it has no [Desktop Entry] group with Type=Application");
        }
        Entry entry = Entry.newBuilder()
                .setId(id)
                .setDisplayName(file.text("Name").replaceAll("\\s+", " ").strip())
                .setCommandLine(commandLine(file))
                .setHasIcon(icons.has(file.text("Icon")))
                .build();
        if (!ApplicationLists.isValid(entry)) {
            throw new IllegalArgumentException("its id, name or command is empty, too long, or has control characters");
        }
        entries.add(entry);
        iconsById.put(id, file.text("Icon"));
    }

    /** A published application runs without a desktop environment, so OnlyShowIn never matches. */
    private boolean isShown(DesktopFile file) {
        return !OTHER_TYPES.contains(file.text("Type"))
                && !file.flag("Hidden")
                && !file.flag("NoDisplay")
                && file.text("OnlyShowIn").isEmpty()
                && (file.text("TryExec").isEmpty()
                        || paths.program(file.text("TryExec")).isPresent());
    }

    private String commandLine(DesktopFile file) {
        if (file.text("Exec").length() > MAX_EXEC_LENGTH) {
            throw new IllegalArgumentException("Exec is too long");
        }
        List<String> arguments = ExecLine.arguments(file);
        String directory = file.text("Path");
        for (String program : ExecLine.programs(arguments)) {
            if (paths.program(
                            program.contains("/")
                                    ? Path.of(directory).resolve(program).toString()
                                    : program)
                    .isEmpty()) {
                throw new IllegalArgumentException("its program is not installed");
            }
        }
        if (directory.startsWith("/") && Files.notExists(Path.of(directory))) {
            throw new IllegalArgumentException("the folder in Path does not exist");
        }
        String command = Stream.concat(
                        file.flag("Terminal") ? Stream.of(terminal(), "-e") : Stream.empty(), arguments.stream())
                .map(ShellWords::quoted)
                .collect(Collectors.joining(" "));
        return directory.startsWith("/") ? "cd " + ShellWords.quoted(directory) + " && " + command : command;
    }

    private String terminal() {
        return Stream.of("x-terminal-emulator", "xterm")
                .filter(name -> paths.program(name).isPresent())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("it needs a terminal emulator, and none is installed"));
    }
}
