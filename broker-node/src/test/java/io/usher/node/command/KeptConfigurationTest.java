package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.broker.KeptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The sample configuration files of a release mean what they meant there, and none of its options is gone. */
class KeptConfigurationTest {

    /** A line of 'usher config print': indentation, name, and the value, which a section lacks. */
    private static final Pattern LINE = Pattern.compile("( *)(?:# )?([\\w-]+):(?: (.*?)  +# .*)?");

    static Stream<Arguments> files() {
        return KeptFiles.sinceLevel5()
                .flatMap(kept -> Stream.of("server", "agent", "gateway").map(kind -> Arguments.of(kept, kind)));
    }

    @ParameterizedTest
    @MethodSource("files")
    void givesEveryOptionTheValueThatTheReleasePrinted(KeptFiles kept, String kind) throws IOException {
        Path folder = kept.file("configuration");

        Run print = Run.of("config", "print", kind, "--config=" + folder.resolve(kind + ".yaml"));

        assertThat(print.exit()).as(print.err()).isZero();
        assertThat(values(print.out()))
                .containsKey("log.level")
                .containsAllEntriesOf(values(Files.readString(folder.resolve(kind + ".printed"))));
    }

    /** The value of each option by its dotted key; "not set" if it has none. */
    private static Map<String, String> values(String printed) {
        Map<String, String> values = new TreeMap<>();
        List<String> path = new ArrayList<>();
        for (String line : printed.lines().filter(text -> !text.isEmpty()).toList()) {
            Matcher parts = LINE.matcher(line);
            assertThat(parts.matches()).as(line).isTrue();
            path.subList(parts.group(1).length() / 2, path.size()).clear();
            path.add(parts.group(2));
            if (parts.group(3) != null) {
                values.put(String.join(".", path), parts.group(3));
            }
        }
        return values;
    }
}
