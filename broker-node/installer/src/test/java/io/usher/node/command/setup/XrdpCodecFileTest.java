package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class XrdpCodecFileTest {
    private static final String NAME = "etc/xrdp/gfx.toml";
    private static final String SHIPPED = """
            [x264.broadband_high]
            preset = "superfast"
            vbv_max_bitrate = 8_000
            vbv_buffer_Size = 800

            [x264.satellite]
            preset = "superfast"
            """;

    @TempDir
    private Path folder;

    @AutoClose
    private SampleMachine machine;

    private XrdpCodecFile codecs;

    @BeforeEach
    void start() throws IOException {
        machine = new SampleMachine(folder);
        codecs = new XrdpCodecFile(machine.folders());
    }

    @Test
    void changesOneSectionOnceAndRestoresIt() throws IOException {
        machine.file(NAME, SHIPPED);

        codecs.tune().forEach(SetupStep::run);
        assertThat(folder.resolve(NAME)).content().containsSubsequence("veryfast", "[x264.satellite]", "superfast");
        assertThat(codecs.tune()).isEmpty();

        codecs.restore().forEach(SetupStep::run);
        assertThat(folder.resolve(NAME)).hasContent(SHIPPED);
    }

    @Test
    void leavesAnOlderXrdpAndAnAdministratorsSectionAlone() throws IOException {
        assertThat(codecs.tune()).isEmpty();

        // A second line with this key would make the file invalid.
        machine.file(NAME, SHIPPED.replace("800\n\n", "800\n\nfps_num = 30\n"));
        assertThat(codecs.tune()).isEmpty();
    }
}
