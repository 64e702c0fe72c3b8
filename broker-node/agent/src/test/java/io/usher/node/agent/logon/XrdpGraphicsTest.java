package io.usher.node.agent.logon;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.agent.session.XrdpConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class XrdpGraphicsTest {
    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DisplayControl             | max_bpp=32           | "H.264"        | REMOTEFX    | install xrdp
            Graphics --enable-x264     | max_bpp=24           | "H.264"        | REMOTEFX    | max_bpp=32
            Graphics --enable-x264     | allow_channels=false | "H.264"        | REMOTEFX    | drdynvc
            Graphics                   | max_bpp=32           | "H.264"        | PROGRESSIVE | install xrdp
            Graphics --enable-x264     | max_bpp=32           | "RFX", "H.264" | PROGRESSIVE | gfx.toml
            Graphics --enable-openh264 | port=3390            | "H.264", "RFX" | H264        | none
            """)
    void namesTheBestCodecAndWhatStandsInTheWayOfABetterOne(
            String program, String setting, String order, XrdpGraphics.Codec codec, String advice) throws IOException {
        Path etc = Files.createDirectories(root.resolve("etc/xrdp"));
        Files.writeString(
                Files.createDirectories(root.resolve("usr/sbin")).resolve("xrdp"),
                "\177ELF\0Microsoft::Windows::RDS::" + program);
        Files.writeString(etc.resolve("xrdp.ini"), "[Globals]\n" + setting + "\n");
        Files.writeString(etc.resolve("gfx.toml"), "[codec]\n# order = [ \"RFX\" ]\norder = [ " + order + " ]\n");

        XrdpGraphics graphics = XrdpGraphics.of(root, XrdpConfiguration.read(root));

        assertThat(graphics.codec()).isEqualTo(codec);
        assertThat(graphics.advice().orElse("none")).contains(advice);
    }
}
