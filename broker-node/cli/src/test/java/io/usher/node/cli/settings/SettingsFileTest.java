package io.usher.node.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings files as people save them, and mistakes in them. */
class SettingsFileTest {

    private static final Instant NOW = Instant.parse("2026-11-24T12:00:00Z");
    private static final String TEXT = "pools:\r\n  office:\r\n    description: B\u00fcro\r\n\r\n";

    @TempDir
    private Path folder;

    private final SettingsFile settings = new SettingsFile(NOW);

    @ParameterizedTest
    @CsvSource({"UTF-8,''", "UTF-8,\uFEFF", "UTF-16LE,\uFEFF", "UTF-16BE,\uFEFF"})
    void readsWhatEditorsSave(String charset, String mark) {
        read(new ByteArrayInputStream((mark + TEXT).getBytes(Charset.forName(charset))), "-");

        assertThat(settings.problems()).isEmpty();
        assertThat(settings.objects())
                .singleElement()
                .satisfies(office -> assertThat(office.values().values()).hasToString("[Optional[B\u00fcro]]"));
    }

    @Test
    void saysWhereATextIsInAnotherEncoding() {
        read(new ByteArrayInputStream(TEXT.getBytes(StandardCharsets.ISO_8859_1)), "-");

        assertThat(settings.problems())
                .singleElement()
                .asString()
                .startsWith("standard input:3: the text is not valid UTF-8")
                .endsWith("save it as UTF-8");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "pools: [office]|1: pools: expected names with settings below each, found a list",
                "pools:\\n\\toffice: {}|2: invalid YAML: the line is indented with a tab",
                "pools: {office: 5}|1: pools.office: expected settings as keys with values, found '5'",
                "pools: {office: {routes: {a: b}}}|1: pools.office.routes: expected direct, direct=HOST:PORT",
                "pools: {office: {method: [a]}}|1: pools.office.method: expected one value, found a list",
                "pools: {a: {}}\\npools: {b: {}}|2: pools: is given twice; remove one",
                "pools: {a: {}, pools/a: {}}|1: pools/a is already given at site.yaml:1; combine the two",
                "resources: {a: {pool: x, pools: y}}|1: resources.a.pools: is given twice; remove one",
                "schedules: {a: {at: 22:00}}|1: schedules.a.at: expected a date with the time",
                "schedules: {a: {time-zone: Mars}}|1: time-zone: expected a time zone such as Europe/Berlin",
                "schedules: {a: {steps: [soon]}}|1: schedules.a.steps: expected OFFSET=ACTION",
                "notifications: {full: {when: seats}}|1: notifications.full: expected the threshold in 'above', found none",
                "roles: {admn: [cn:a]}|1: roles: expected one of admin, operator",
                "site: {host-lease: 5}|1: site.host-lease: expected a duration with a unit",
                "pools: {berlin/office: {}}|1: pools: expected a name without a slash, found 'berlin/office'",
                "resources: {a: {command-line: \"C:\\Putty.exe\"}}|1: a backslash within double quotes",
                "resources: {a: {command-line: \"C:\\Windows\"}}|put the value in single quotes",
                "roles: {admin: [\"group:CORP\\Leads\"]}|put the value in single quotes",
                "pools: {a: {description: !ENV x}}|1: a tag such as !ENV is not supported",
                "pools: {a: {description: ! urgent}}|1: a tag such as !ENV is not supported",
                "pools: {a: {description: &Co}}|1: put a text that begins with & in single quotes",
                "schedules:\\n a:\\n  cron: */5 2 * * 0|3: invalid YAML: put a value that begins with * in single",
                "pools:\\n a:\\n  description: {user}@corp|3: invalid YAML: put a value that begins with { in single",
                "pools:\\n a:\\n  description: Note: old|3: invalid YAML: unexpected colon; put a value",
                "pools:\\n a:\\n  description: a\u001bb|3: invalid YAML: the character U+001B is not allowed",
                "pools: {a: {\"x\\e[31m\": 1}}|1: pools.a: unknown setting x<U+001B>[31m",
                "resources: {a: {icon: writer.png}}|writer.png does not exist",
                "resources: {a: {pools: [{b: c}]}}|1: resources.a.pools: expected a list",
                "{\"pools\": {\"a\": {},\\n\"a\": {}}}|2: a: is given twice",
                "pools: {a: {}}\\n---\\npools: {a: {}}|3: pools/a is already given at site.yaml:1",
                "\\n|site.yaml: expected sections such as pools: and resources:, found an empty file",
                "```yaml\\npools: {}\\n```|line 1 is a Markdown code fence",
                "{\\n// pools\\n\"pools\": {}}|line 2 is a comment with //",
                "pools:\\n a:\\n  method:\u00a0weighted\\n  host-weight: 5|line 3 has a no-break or other unusual space",
                "pools: {a: {host-weight: 1.000}}|expected a whole number",
                "just a text|expected sections such as pools: and resources:, found 'just a text'",
            })
    void saysLineExpectationAndFinding(String text, String problem) {
        settings.read("site.yaml", text.replace("\\n", "\n").replace("\\t", "\t"));

        assertThat(settings.problems()).isNotEmpty().first().asString().contains(problem);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "pools:\\n a:\\n  description: >\\n   Two\\n   lines\\n|Two lines",
                "---\\nroles: {}\\n---\\npools: {a: {description: second}}\\n---\\n|second",
                "pools:\\n a:\\n  description:\\ttabs\\t# comment|tabs",
                "{\"pools\":{\"a\":{\"description\":\"a\\/b \\ud83d\\ude00\"}}}|a/b \ud83d\ude00",
                "pools: {a: {description: \"C:\\\\Putty\"}}|C:\\Putty",
                "pools: {a: {description: !!str null}}|null",
                // As earlier releases export it.
                "pools: {a: {description: \"a \\Lb\"}}|a \u2028b",
            })
    void readsValidFormsAsMeant(String text, String description) {
        settings.read("site.yaml", text.replace("\\n", "\n").replace("\\t", "\t"));

        assertThat(settings.problems()).isEmpty();
        assertThat(settings.objects())
                .singleElement()
                .satisfies(pool -> assertThat(pool.values().values()).containsExactly(Optional.of(description)));
    }

    @Test
    void readsAWholeNumberWithAPoint() {
        settings.read("site.json", "{\"pools\": {\"a\": {\"host-weight\": 20.0}}}");

        assertThat(settings.objects().get(0).values().values()).containsExactly(Optional.of(20));
    }

    @Test
    void aSectionOfWhichEverythingIsCommentedOutSaysNothing() {
        settings.read("site.yaml", "pools:\n#  office: {}\nroles: {}\n");

        assertThat(settings.problems()).isEmpty();
        assertThat(settings.kinds()).containsExactly(SettingsKind.ROLES);
    }

    @Test
    void readsTheSettingsOfAFolderAndSaysWhichFileIsMissing() throws IOException {
        Files.writeString(folder.resolve("a.yaml"), "pools: {a: {}}");
        Files.writeString(folder.resolve("b.json"), "{\"pools\": {\"b\": {\"method\": \"weighted\"}}}");
        Files.writeString(folder.resolve("notes.txt"), "no settings");

        read(
                InputStream.nullInputStream(),
                folder.toString(),
                folder.resolve("c.yaml").toString());

        assertThat(settings.objects()).extracting(DesiredObject::name).containsExactly("pools/a", "pools/b");
        assertThat(settings.problems()).singleElement().asString().contains("c.yaml does not exist");
    }

    @Test
    @Timeout(60)
    void refusesAtOnceWhatIsTooLargeOrGrowsByAliases() {
        Instant begin = Instant.now();
        read(new Endless(), "-");
        settings.read("long.yaml", "pools: {a: {description: " + "x".repeat(8_000_000) + "}}");
        StringBuilder bomb = new StringBuilder("a0: &a0 [x]\n");
        for (int i = 1; i < 40; i++) {
            String last = "*a" + (i - 1);
            bomb.append("a" + i + ": &a" + i + " [" + String.join(", ", List.of(last, last, last)) + "]\n");
        }
        settings.read("bomb.yaml", "pools: {office: {description: &d x, method: *d}}");
        settings.read("bomb.yaml", bomb.toString());

        assertThat(settings.problems().subList(0, 3))
                .satisfiesExactly(
                        endless -> assertThat(endless).startsWith("standard input: expected at most"),
                        lines -> assertThat(lines).startsWith("long.yaml:1: expected at most"),
                        alias -> assertThat(alias).contains("an alias is not supported; write the value out"));
        assertThat(Duration.between(begin, Instant.now())).isLessThan(Duration.ofSeconds(50));
    }

    private void read(InputStream input, String... names) {
        new SettingsInput(input).into(settings, List.of(names));
    }

    /** Never ends. */
    private static final class Endless extends InputStream {
        @Override
        public int read() {
            return 'x';
        }

        @Override
        public int read(byte[] bytes, int start, int length) {
            java.util.Arrays.fill(bytes, start, start + length, (byte) 'x');
            return length;
        }
    }
}
