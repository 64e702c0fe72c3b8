package io.usher.node.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MovedConfigurationTest {

    @Test
    void replacesTheAddressAndNoLongerOne() {
        String text = """
                listen: 10.0.0.1:7400
                names: [10.0.0.1, m1]
                brokers: ['10.0.0.1:7400', 10.0.0.11:7400, 110.0.0.1:7400]
                """;

        assertThat(new MovedConfiguration("10.0.0.1", "10.1.0.5").apply(text)).isEqualTo("""
                listen: 10.1.0.5:7400
                names: ['10.1.0.5', m1]
                brokers: [10.1.0.5:7400, 10.0.0.11:7400, 110.0.0.1:7400]
                """);
    }

    @Test
    void keepsAnIdThatEqualsTheNameAndQuotesIpv6() {
        assertThat(new MovedConfiguration("m1", "fd00::1").apply("id: m1\nlisten: m1:7400\n"))
                .isEqualTo("id: m1\nlisten: '[fd00::1]:7400'\n");
    }

    @Test
    void forgetsTheBrokerThatTheLostOneJoined() {
        String text = "id: m2\n\n# Without effect once this broker belongs to the site.\njoin: 10.0.0.1:7400\n\ntls:\n";

        assertThat(new MovedConfiguration("10.0.0.2", "10.0.0.1").apply(text)).isEqualTo("id: m2\n\ntls:\n");
    }
}
