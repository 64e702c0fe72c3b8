package io.usher.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.DeletePoolRequest;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs written for a released client still compile and link. Buf checks the generated classes. */
class ReleasedSignaturesTest {

    static List<Path> releases() throws IOException {
        return files("../released", ".javap");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void keepsEveryPublicSignature(Path release) throws IOException {
        List<String> missing = publicSignatures(Files.readString(release));
        assertThat(missing).isNotEmpty();

        missing.removeAll(publicSignatures(javapOfThisBuild()));

        assertThat(missing)
                .as("removed or changed since %s; keep them as deprecated", release.getFileName())
                .isEmpty();
    }

    @Test
    @SuppressWarnings("deprecation") // The subject of the test.
    void rehearsingStillMakesADryRun() {
        assertThat(RequestFields.rehearsing(DeletePoolRequest.getDefaultInstance())
                        .getValidateOnly())
                .isTrue();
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
                        Stream.of("-protected"),
                        files("target/classes", ".class").stream().map(Path::toString))
                .toArray(String[]::new);
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        int status = ToolProvider.findFirst("javap").orElseThrow().run(out, out, arguments);
        assertThat(status).as("%s", text).isZero();
        return text.toString();
    }

    private static List<Path> files(String folder, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(Path.of(folder))) {
            return all.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }
}
