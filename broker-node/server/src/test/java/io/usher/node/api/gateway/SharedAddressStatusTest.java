package io.usher.node.api.gateway;

import static io.usher.core.model.gateway.VirtualIpState.FAILED;
import static io.usher.core.model.gateway.VirtualIpState.HOLDER;
import static io.usher.core.model.gateway.VirtualIpState.NONE;
import static io.usher.core.model.gateway.VirtualIpState.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogTime;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.gateway.GatewayProfile;
import io.usher.core.model.gateway.GatewayState;
import io.usher.core.model.gateway.SharedAddress;
import io.usher.core.model.gateway.VirtualIpState;
import io.usher.core.model.gateway.VirtualIpStatus;
import io.usher.node.condition.Condition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedAddressStatusTest {
    @Test
    void aHolderThatFellSilentIsReplacedWithoutAWarning() {
        SharedAddressStatus status = status(gateway("a", HOLDER, 0, 100), gateway("b", HOLDER, 101, 121));

        assertThat(status.toProto().orElseThrow().getHoldersList()).containsExactly("gateways/b");
        assertThat(status.conditions()).isEmpty();
    }

    @Test
    void warnsWhenAHolderStillReportsAfterAnotherTookOver() {
        assertThat(status(gateway("a", HOLDER, 0, 110), gateway("b", HOLDER, 101, 101))
                        .conditions())
                .extracting(Condition::text)
                .singleElement()
                .asString()
                .contains("held by several gateways (a, b)");
    }

    @Test
    void warnsOfAGatewayWithoutKeepalived() {
        assertThat(status(gateway("a", HOLDER, 0, 9), gateway("b", FAILED, 9, 9))
                        .conditions())
                .extracting(Condition::text)
                .singleElement()
                .asString()
                .contains("gateway b", "keepalived is not running");
    }

    @Test
    void warnsOfAGatewayInAnotherSubnetOnlyIfThereIsNoStandby() {
        Gateway holder = gateway("a", HOLDER, 0, 9);
        Gateway outside = gateway("b", NONE, 9, 9);

        assertThat(status(holder, outside).conditions())
                .extracting(Condition::text)
                .singleElement()
                .asString()
                .contains("(b) are in another subnet");
        assertThat(status(holder, outside, gateway("c", STANDBY, 9, 9)).conditions())
                .extracting(Condition::text)
                .isEmpty();
    }

    private static SharedAddressStatus status(Gateway... gateways) {
        return new SharedAddressStatus(
                Optional.of(new SharedAddress("10.0.0.100", 7, 0, true)), List.of(gateways), List.of());
    }

    private static Gateway gateway(String id, VirtualIpState state, long sinceSecond, long reportedSecond) {
        VirtualIpStatus status =
                new VirtualIpStatus(state, List.of(), Duration.ofSeconds(reportedSecond - sinceSecond), List.of());
        return new Gateway(
                new GatewayId(id),
                new GatewayProfile("1", "0.0.0.0:443", List.of(), List.of(), Optional.of(status)),
                GatewayState.UP,
                LogTime.ZERO,
                new LogTime(reportedSecond * 1_000),
                false);
    }
}
