package io.usher.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Programs written for the client of the last release still compile and link. Buf checks the generated classes. */
class ReleasedSignaturesTest {

    private static final Path RELEASED = Path.of("../released/e6b79fcb.javap");

    @Test
    void keepsEveryPublicSignature() throws IOException {
        List<String> missing = publicSignatures(Files.readString(RELEASED));
        assertThat(missing).isNotEmpty();

        missing.removeAll(publicSignatures(javapOfThisBuild()));

        assertThat(missing)
                .as("removed or changed since %s", RELEASED.getFileName())
                .isEmpty();
    }

    /** The declaration of each exported class, and of each of its members after that of the class. */
    private static List<String> publicSignatures(String javap) {
        List<String> signatures = new ArrayList<>();
        String type = "";
        for (String line : javap.lines().toList()) {
            boolean isType = line.endsWith("{");
            if (isType) {
                type = line;
            }
            if (type.startsWith("public ") && (isType || line.endsWith(";"))) {
                signatures.add(isType ? type : type + line);
            }
        }
        return signatures;
    }

    private static String javapOfThisBuild() throws IOException {
        String[] arguments = Stream.concat(
                        Stream.of("-protected"), classFiles().stream().map(Path::toString))
                .toArray(String[]::new);
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        int status = ToolProvider.findFirst("javap").orElseThrow().run(out, out, arguments);
        assertThat(status).as("%s", text).isZero();
        return text.toString();
    }

    private static List<Path> classFiles() throws IOException {
        try (Stream<Path> all = Files.walk(Path.of("target/classes"))) {
            return all.filter(file -> file.toString().endsWith(".class"))
                    .sorted()
                    .toList();
        }
    }
}
