package io.usher.node.gateway.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DomainProbeTest {

    @Test
    void triesThePreferredControllersOfALargeDomain() {
        List<String> records = List.of("10 1 88 a.", "10 1 88 b.", "10 1 88 c.", "10 1 88 d.", "2 1 88 near.corp.");

        assertThat(DomainProbe.preferredHosts(records)).containsExactly("near.corp", "a", "b", "c");
    }
}
