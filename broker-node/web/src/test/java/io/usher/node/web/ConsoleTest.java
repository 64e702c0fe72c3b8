package io.usher.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a browser gets for its page, and that nothing which the broker tells can become a part of it but text. */
class ConsoleTest {

    /** What one file names of others. */
    private static final Pattern LINK = Pattern.compile("(?:href|src)=\"([a-z.]+)\"|from \"\\./([a-z.]+)\"");

    private static final Vertx VERTX = Vertx.vertx();

    private final StaticFiles console = StaticFiles.console();

    @AfterAll
    static void stop() {
        VERTX.close().await();
    }

    @Test
    void servesEveryFileWithItsType() {
        assertThat(ConsoleFiles.names()).contains("index.html", "main.js", "console.css", "icon.svg");
        assertThat(ConsoleFiles.names())
                .allSatisfy(name -> assertThat(at("/" + name)).hasValueSatisfying(page -> {
                    assertThat(page.type()).isEqualTo(type(name));
                    assertThat(page.plain().toString()).isEqualTo(ConsoleFiles.text(name));
                }));
    }

    @Test
    void servesTheChartLibraryWithItsLicense() {
        assertThat(at("/uplot/uplot.js").orElseThrow().plain().toString()).contains("uPlot as default");
        assertThat(at("/uplot/uplot.css")).isPresent();
        assertThat(at("/uplot/license.txt").orElseThrow().plain().toString()).contains("MIT License");
    }

    @Test
    void beginsWithThePage() {
        assertThat(at("/")).hasValueSatisfying(page -> assertThat(page.type()).startsWith("text/html"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "index.html",
                "/console",
                "/none.html",
                "//main.js",
                "/../StaticFiles.class",
                "/%2e%2e/StaticFiles.class",
                "/../../telemetry/version.properties"
            })
    void servesNothingElse(String path) {
        assertThat(at(path)).isEmpty();
    }

    @Test
    void hasEveryFileThatAnotherOneNames() {
        assertThat(ConsoleFiles.names())
                .containsAll(ConsoleFiles.names().stream()
                        .flatMap(file -> LINK.matcher(ConsoleFiles.text(file)).results())
                        .map(ConsoleTest::named)
                        .toList());
    }

    @Test
    void runsNoScriptWithinThePageAndInsertsTextAlone() {
        assertThat(ConsoleFiles.text("index.html"))
                .doesNotContainPattern("<script(?![^>]* src=)")
                .doesNotContainPattern("<style|\\sstyle=|\\son[a-z]+=|https?://");
        assertThat(ConsoleFiles.scripts().map(ConsoleFiles::text))
                .allSatisfy(script -> assertThat(script)
                        .doesNotContainPattern(
                                "innerHTML|outerHTML|insertAdjacentHTML|document\\.write|\\beval\\b|srcdoc"));
    }

    @Test
    void changesTheSiteThroughItsDialogAlone() {
        Pattern calling = Pattern.compile("\\bcall\\(");

        assertThat(ConsoleFiles.scripts()
                        .filter(script ->
                                calling.matcher(ConsoleFiles.text(script)).find()))
                .containsExactly("api.js", "dialog.js");
    }

    private Optional<StaticFiles.Content> at(String path) {
        return console.find(VERTX, path).await();
    }

    private static String named(MatchResult link) {
        return link.group(1) == null ? link.group(2) : link.group(1);
    }

    private static String type(String file) {
        return switch (file.substring(file.lastIndexOf('.'))) {
            case ".js" -> "text/javascript; charset=utf-8";
            case ".css" -> "text/css; charset=utf-8";
            case ".svg" -> "image/svg+xml";
            default -> "text/html; charset=utf-8";
        };
    }
}
