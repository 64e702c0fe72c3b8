package io.usher.node.gateway.agentless;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.model.security.UserName;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExporterReportTest {

    @ParameterizedTest
    @ValueSource(strings = {"0.29.2", "0.30.7", "0.30.10", "0.31.8", "1.0.0"})
    void readsEachUserOnce(String version) throws IOException {
        String text = ExporterOutput.withVera(100).replace("0.31.8", version)
                + ExporterOutput.session(0, "Services", "", "disconnected")
                + ExporterOutput.session(3, "", "CORP\\vera", "disconnected")
                + ExporterOutput.session(4, "", "CORP\\nina", "disconnected")
                + ExporterOutput.session(5, "RDP-Tcp 7", "Jürgen} $1", "shadow");

        assertThat(ExporterReport.parse(text).users())
                .isEqualTo(Map.of(
                        new UserName("corp\\vera"),
                        true,
                        new UserName("corp\\nina"),
                        false,
                        new UserName("jürgen} $1"),
                        true));
    }

    @Test
    void takesACompleteListOfSessionsAlthoughTheirCountersAreMissing() throws IOException {
        String failed = ExporterOutput.withVera(100).replace("services\"} 1", "services\"} 0");
        String timeout = "windows_exporter_collector_timeout{collector=\"terminal_services\"} ";

        assertThat(ExporterReport.parse(failed + timeout + "0\n").users()).hasSize(1);
        assertThatThrownBy(() -> ExporterReport.parse(failed + timeout + "1\n"))
                .hasMessageContaining("terminal_services failed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            services"} 1        | services"} 0  | collector terminal_services failed
            "terminal_services" | "os"          | collector terminal_services failed
            session_info        | session_infos | session_info is missing
            ,user=              | ,account=     | lacks the label
            Vera"}              | Vera}         | malformed
            Vera                | Ve\\nra       | control characters
            4.294967296e+09     | NaN           | malformed
            e+10                | e+18          | out of range
            0.31.8              | 0.30.6        | upgrade to 0.30.7
            0.31.8              | 0.28.1        | upgrade to 0.30.7
            """)
    void refusesAReportThatMayLackSessions(String part, String replacement, String problem) {
        String text = ExporterOutput.withVera(100).replace(part, replacement);

        assertThatThrownBy(() -> ExporterReport.parse(text))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(problem);
    }
}
