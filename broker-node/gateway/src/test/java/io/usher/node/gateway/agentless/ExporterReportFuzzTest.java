package io.usher.node.gateway.agentless;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.testing.FuzzTarget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

class ExporterReportFuzzTest extends FuzzTarget {
    @Override
    protected List<byte[]> seeds() {
        return List.of(ExporterOutput.withVera(100).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    protected boolean accepts(byte[] input) {
        try {
            ExporterReport report = ExporterReport.parse(new String(input, StandardCharsets.UTF_8));
            assertThat(report.memoryUsedBytes()).isBetween(0L, report.memoryTotalBytes());
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
