package io.usher.node.agent.slice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OomScoresTest {

    @Test
    void protectsTheSessionHostButNoProgramOfAUser(@TempDir Path root) throws IOException {
        FakeHost host = new FakeHost(root);
        host.process("system.slice/xrdp.service", 10, 101, "");
        host.process("system.slice/xrdp-sesman.service", 11, 0, "");
        host.process("system.slice/xrdp-sesman.service", 20, FakeHost.UID, "");
        host.process("system.slice/usher-agent.service", 21, FakeHost.UID, "");
        host.process(FakeHost.SLICE + "session-c1.scope", 22, FakeHost.UID, "");
        for (int pid = 20; pid <= 22; pid++) {
            host.write("proc/" + pid + "/oom_score_adj", "-900\n");
        }
        OomScores scores = new OomScores(host.groups);

        scores.adjust();

        assertThat(host.read("proc/10/oom_score_adj")).isEqualTo("-900");
        assertThat(host.read("proc/11/oom_score_adj")).isEqualTo("-900");
        for (int pid = 20; pid <= 22; pid++) {
            assertThat(host.read("proc/" + pid + "/oom_score_adj")).isEqualTo("0");
        }

        scores.stop();

        assertThat(host.read("proc/11/oom_score_adj")).isEqualTo("0");
    }
}
