package io.usher.node.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.rdp.GatewayReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pages of {@code docs/reference} match the code. {@code -Dusher.transcripts=rewrite} regenerates them. */
class ReferenceTest {
    private static final Pattern METRIC_IN_SOURCE = Pattern.compile("\"(usher_[a-z0-9_]*?[a-z0-9])(?:_total)?\"");
    private static final Pattern METRIC_IN_PAGE = Pattern.compile("(?m)^\\| `(usher_[a-z0-9_]+?)(?:_total)?`");

    private static final Pattern REASON_IN_PAGE = Pattern.compile("(?m)^\\| `([a-z_]+)`");

    @Test
    void commandsAreCurrent() throws IOException {
        assertCurrent("commands.md", new CommandsPage().generate());
    }

    @Test
    void configurationIsCurrent() throws IOException {
        assertCurrent("configuration.md", new ConfigurationPage().generate());
    }

    @Test
    void siteConfigurationIsCurrent() throws IOException {
        assertCurrent("site-configuration.md", new SiteConfigurationPage().generate());
    }

    @Test
    void apiIsCurrent() throws IOException {
        assertCurrent("api.md", new ApiPage(new ProtoComments()).generate());
    }

    @Test
    void errorsAreCurrent() throws IOException {
        assertCurrent("errors.md", new ErrorsPage(new ProtoComments()).generate());
    }

    @Test
    void metricsAreCurrent() throws Exception {
        assertCurrent("metrics.md", new MetricsPage().generate());
    }

    @Test
    void listsEveryMetricInTheSources() throws Exception {
        assertThat(matches(METRIC_IN_PAGE, new MetricsPage().generate()))
                .as("add a new collector to MetricsPage")
                .containsExactlyElementsOf(inSources(METRIC_IN_SOURCE, "server", "gateway", "web", "rdp", "agent"));
    }

    @Test
    void listsEveryReasonOfGatewayAndPortal() throws Exception {
        Set<String> reasons = Stream.of(GatewayReason.values())
                .map(GatewayReason::code)
                .collect(Collectors.toCollection(TreeSet::new));
        Stream.of(Class.forName("io.usher.node.rdp.FirstPacketParsing$Fault").getEnumConstants())
                .forEach(fault -> reasons.add(fault.toString().toLowerCase(Locale.ROOT)));
        // The answer to another gateway's probe, which is neither logged nor counted.
        reasons.remove(GatewayReason.PROBE.code());

        assertThat(matches(REASON_IN_PAGE, Files.readString(ErrorsPage.GATEWAY_REASONS)))
                .as("reasons in %s", ErrorsPage.GATEWAY_REASONS)
                .containsExactlyElementsOf(reasons);
    }

    private static void assertCurrent(String name, String generated) throws IOException {
        Path page = Path.of("docs/reference", name);
        if (System.getProperty("usher.transcripts", "compare").equals("rewrite")) {
            Files.writeString(page, generated);
        }

        assertThat(page)
                .as("if it is stale, run this test with -Dusher.transcripts=rewrite")
                .usingCharset(UTF_8)
                .hasContent(generated);
    }

    private static Set<String> inSources(Pattern pattern, String... modules) throws IOException {
        Set<String> found = new TreeSet<>();
        for (String module : modules) {
            try (Stream<Path> files = Files.walk(Path.of(module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    found.addAll(matches(pattern, Files.readString(file)));
                }
            }
        }
        return found;
    }

    private static Set<String> matches(Pattern pattern, String text) {
        Set<String> found = new TreeSet<>();
        pattern.matcher(text).results().forEach(match -> found.add(match.group(1)));
        return found;
    }
}
