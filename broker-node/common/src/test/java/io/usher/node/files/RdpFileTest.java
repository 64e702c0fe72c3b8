package io.usher.node.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RdpFileTest {
    @Test
    void noValueAddsALine() {
        RdpFile file = new RdpFile().set("username", "a\r\ndrivestoredirect:s:*\u2028b\u0085c\0");

        assertThat(file.text()).isEqualTo("username:s:a  drivestoredirect:s:* b c \r\n");
    }

    @Test
    void changesAFileInPlace() {
        RdpFile file = RdpFile.parse("full address:s:[::1]:3389\r\nloadbalanceinfo:s:x\r\nusername:s:\r\n")
                .set("full address", "h1")
                .remove("loadbalanceinfo")
                .set("gatewayusagemethod", 1);

        assertThat(file.bytes())
                .asString(StandardCharsets.US_ASCII)
                .isEqualTo("full address:s:h1\r\nusername:s:\r\ngatewayusagemethod:i:1\r\n");
    }

    @Test
    void writesNamesBeyondAsciiInUtf16AfterAMark() {
        assertThat(new RdpFile().set("u", "ü").bytes())
                .containsExactly(0xFF, 0xFE, 'u', 0, ':', 0, 's', 0, ':', 0, 0xFC, 0, '\r', 0, '\n', 0);
    }
}
