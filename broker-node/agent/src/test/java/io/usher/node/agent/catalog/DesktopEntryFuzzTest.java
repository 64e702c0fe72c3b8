package io.usher.node.agent.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.files.ShellWords;
import io.usher.node.testing.FuzzTarget;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A .desktop file. Its arguments must survive the quoting for a shell. */
class DesktopEntryFuzzTest extends FuzzTarget {

    @Override
    protected List<byte[]> seeds() {
        return Stream.of(
                        "edit %i --title=%c %k %U",
                        "sh -c \"echo \\\\$HOME 100%%\" 'a\\sb'",
                        "flatpak --file-forwarding @@u %u @@ https://a.example/%20")
                .map(exec -> ("[Desktop Entry]\nName=Editor\nIcon=edit\nHidden=0\nExec=" + exec + "\n[Other]\n")
                        .getBytes(UTF_8))
                .toList();
    }

    @Override
    protected boolean accepts(byte[] input) {
        DesktopFile file = DesktopFile.parse(Path.of("editor.desktop"), new String(input, UTF_8));
        List<String> arguments;
        try {
            arguments = file.flag("Hidden") ? List.of() : ExecLine.arguments(file);
        } catch (IllegalArgumentException refused) {
            return false;
        }
        assertThat(ShellWords.split(arguments.stream().map(ShellWords::quoted).collect(Collectors.joining(" "))))
                .isEqualTo(arguments);
        return !arguments.isEmpty();
    }
}
