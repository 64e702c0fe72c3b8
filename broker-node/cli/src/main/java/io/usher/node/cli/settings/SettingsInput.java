package io.usher.node.cli.settings;

import io.usher.node.cli.FileFailureText;
import io.usher.node.files.SavedText;
import io.usher.node.files.UnreadableTextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Reads settings from files, from all files of a folder, and from standard input.
 *
 * @param input the standard input
 */
record SettingsInput(InputStream input) {

    private static final String STANDARD_INPUT = "-";
    private static final List<String> ENDINGS = List.of(".yaml", ".yml", ".json");

    /** Room for every object of the largest site with a few settings of its own, or for 1,500 of the largest icons. */
    static final int MAX_MEBIBYTES = 32;

    /** Reads them all; what cannot be read is among the problems of the settings. */
    void into(SettingsFile settings, List<String> names) {
        for (String name : names) {
            if (name.equals(STANDARD_INPUT)) {
                read(settings, "standard input", input);
            } else if (Files.isDirectory(Path.of(name))) {
                folder(settings, Path.of(name));
            } else {
                file(settings, Path.of(name));
            }
        }
    }

    private static void folder(SettingsFile settings, Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> found = files.filter(SettingsInput::isSettings).sorted().toList();
            if (found.isEmpty()) {
                settings.unreadable(
                        folder.toString(),
                        "expected files that are not empty and end with " + String.join(", ", ENDINGS)
                                + ", found none");
            }
            found.forEach(file -> file(settings, file));
        } catch (IOException e) {
            settings.unreadable(folder.toString(), FileFailureText.of(e));
        }
    }

    private static boolean isSettings(Path file) {
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        return Files.isRegularFile(file)
                && file.toFile().length() > 0
                && !name.startsWith(".")
                && ENDINGS.stream().anyMatch(name::endsWith);
    }

    private static void file(SettingsFile settings, Path file) {
        try (InputStream stream = Files.newInputStream(file)) {
            read(settings, file.toString(), stream);
        } catch (IOException e) {
            settings.unreadable(file.toString(), FileFailureText.of(e));
        }
    }

    private static void read(SettingsFile settings, String name, InputStream stream) {
        try {
            settings.read(name, SavedText.read(stream, MAX_MEBIBYTES));
        } catch (UnreadableTextException e) {
            settings.unreadable(name + ":" + e.line(), e.problem());
        } catch (IOException e) {
            settings.unreadable(name, FileFailureText.of(e));
        }
    }
}
