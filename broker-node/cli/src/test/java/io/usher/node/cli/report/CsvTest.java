package io.usher.node.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvTest {

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1", "@SUM(A1)", "  =1", "\u00A0=1", "\uFF1D1"})
    void aFormulaStaysText(String text) {
        assertThat(Csv.line(List.of(text, "x"))).isEqualTo("'" + text + ",x\r\n");
    }

    @Test
    void aFormulaStaysTextWhereSemicolonsSeparateCells() {
        assertThat(Csv.line(List.of("a;=1", "b;c"))).isEqualTo("\"a;'=1\",\"b;c\"\r\n");
    }

    @Test
    void quotesOnlyWhatNeedsIt() {
        assertThat(Csv.line(List.of("anna-lena@example.org", "", "a,\"b\"")))
                .isEqualTo("anna-lena@example.org,,\"a,\"\"b\"\"\"\r\n");
    }
}
