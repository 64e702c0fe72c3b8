package io.usher.node.cli;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Merges the jars of an installation into the one that commands start from. The JVM opens every jar of its class path
 * at the first search for a service, and a hundred jars take longer than a call. Run by {@code lib/archive-classes}.
 */
final class CommandJar {
    /** Files that describe a single jar, and native code, which commands do without. */
    private static final Pattern LEFT_OUT =
            Pattern.compile("META-INF/(MANIFEST\\.MF|INDEX\\.LIST|[^/]+\\.(SF|RSA|DSA|EC))|module-info\\.class"
                    + "|.*(/|\\.(so|dll|dylib|jnilib|a))");

    private static final String SERVICES = "META-INF/services/";

    /** Of classes for several JDKs, those are taken that every supported one runs. */
    private static final Runtime.Version OLDEST_JDK = Runtime.Version.parse("17");

    private final Set<String> written = new HashSet<>();
    private final Map<String, String> services = new TreeMap<>();
    private final ZipOutputStream out;

    private CommandJar(ZipOutputStream out) {
        this.out = out;
    }

    /**
     * Merges.
     *
     * @param arguments the jar whose manifest names all others, and the jar to write
     * @throws IOException if a jar cannot be read or written
     */
    public static void main(String[] arguments) throws IOException {
        Path merged = Path.of(arguments[1]);
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(merged)))) {
            out.setLevel(Deflater.BEST_SPEED);
            CommandJar jar = new CommandJar(out);
            for (Path part : classPath(Path.of(arguments[0]))) {
                jar.add(part);
            }
            for (Map.Entry<String, String> service : jar.services.entrySet()) {
                jar.write(service.getKey(), service.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** Packages leave out the jars for other processors, which the manifest still names. */
    private static List<Path> classPath(Path first) throws IOException {
        try (JarFile jar = new JarFile(first.toFile())) {
            String names = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return Stream.concat(Stream.of(first), Stream.of(names.split(" ")).map(first::resolveSibling))
                    .filter(Files::exists)
                    .toList();
        }
    }

    /** The first file of a name counts, as on a class path. The providers of a service add up. */
    private void add(Path part) throws IOException {
        try (JarFile jar = new JarFile(part.toFile(), false, ZipFile.OPEN_READ, OLDEST_JDK)) {
            for (JarEntry entry : jar.versionedStream().toList()) {
                String name = entry.getName();
                if (LEFT_OUT.matcher(name).matches()) {
                    continue;
                }
                try (InputStream in = jar.getInputStream(entry)) {
                    byte[] content = in.readAllBytes();
                    if (name.startsWith(SERVICES)) {
                        services.merge(name, new String(content, StandardCharsets.UTF_8) + "\n", String::concat);
                    } else if (written.add(name)) {
                        write(name, ClassPatches.apply(name, content));
                    }
                }
            }
        }
    }

    private void write(String name, byte[] content) throws IOException {
        out.putNextEntry(new ZipEntry(name));
        out.write(content);
    }
}
