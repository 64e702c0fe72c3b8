package io.usher.node.agent.launch;

import com.google.common.base.Splitter;
import io.usher.node.agent.session.SesmanFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks whether the session helper can run on an xrdp host. Every call reads the files again.
 *
 * @param sesmanFile configuration of xrdp's session manager
 * @param searchPath directories in which programs are installed
 * @param socket where the agent listens for helpers
 */
public record HelperSetup(Path sesmanFile, List<Path> searchPath, Path socket) {
    private static final String ENTRY_POINT = "/session/usher-session";

    /** The same list is in the entry point, which starts the plain desktop if one of them is missing. */
    private static final List<Program> PROGRAMS = List.of(
            new Program("python3", "python3"),
            new Program("openbox", "openbox"),
            new Program("tint2", "tint2"),
            new Program("wmctrl", "wmctrl"),
            new Program("xprop", "x11-utils"));

    private record Program(String name, String debianPackage) {}

    public HelperSetup {
        searchPath = List.copyOf(searchPath);
    }

    /** Returns the setup of this machine. */
    public static HelperSetup ofThisMachine() {
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "/usr/local/bin:/usr/bin:/bin");
        return new HelperSetup(
                SesmanFile.DEFAULT,
                Splitter.on(':')
                        .omitEmptyStrings()
                        .splitToStream(path)
                        .map(Path::of)
                        .toList(),
                Path.of("/run/usher-sessions/agent.socket"));
    }

    /** Returns the packages that the helper needs and the machine lacks, by their names in Debian. */
    public List<String> missingPackages() {
        return PROGRAMS.stream()
                .filter(program -> !has(program.name()))
                .map(Program::debianPackage)
                .toList();
    }

    /** Whether a program is installed. */
    public boolean has(String program) {
        return searchPath.stream().anyMatch(directory -> Files.isExecutable(directory.resolve(program)));
    }

    /** Returns why new sessions do not run the helper and what to do about it; empty if they do. */
    public Optional<String> problem() {
        try {
            if (!isConfigured()) {
                return Optional.of("xrdp does not start the session helper; run 'usher host setup' on the host");
            }
        } catch (IOException | InvalidPathException e) {
            return Optional.of("cannot read " + sesmanFile + "; install xrdp, and run 'usher host setup' on the host");
        }
        List<String> missing = missingPackages();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("install these packages on the host: " + String.join(" ", missing));
    }

    /** False also if xrdp's configuration cannot be read. */
    public boolean isStartedByXrdp() {
        try {
            return isConfigured();
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }

    private boolean isConfigured() throws IOException {
        String windowManager =
                SesmanFile.section(SesmanFile.read(sesmanFile), "Globals").getOrDefault("defaultwindowmanager", "");
        return windowManager.endsWith(ENTRY_POINT) && Files.isExecutable(Path.of(windowManager));
    }
}
