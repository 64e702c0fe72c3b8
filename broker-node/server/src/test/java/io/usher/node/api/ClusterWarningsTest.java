package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.usher.node.condition.Condition;
import io.usher.proto.v1.BrokerStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterWarningsTest {

    private static final long NOON = 1_772_366_400_000L;

    @Test
    void namesTheOneBrokerWhoseClockIsWrong() {
        assertThat(ClusterWarnings.of(
                        List.of(broker("b1", NOON), broker("b2", NOON - 302_000), broker("b3", NOON + 900)), List.of()))
                .extracting(Condition::text)
                .containsExactly("the clock of broker b2 is 5 min 2 s behind that of the others; synchronize it with"
                        + " NTP: leases, schedules and certificates depend on it");
    }

    @Test
    void isSilentAboutClocksThatAgreeAndBrokersThatDoNotAnswer() {
        BrokerStatus silent =
                BrokerStatus.newBuilder().setBroker("b3").setError("no answer").build();

        assertThat(ClusterWarnings.of(List.of(broker("b1", NOON), broker("b2", NOON - 1_500), silent), List.of()))
                .isEmpty();
    }

    @Test
    void saysThatABrokerIsDisabled() {
        assertThat(ClusterWarnings.of(List.of(broker("b1", NOON)), List.of("b2")))
                .extracting(Condition::text)
                .containsExactly(
                        "broker b2 is disabled and serves no clients; enable it with 'usher broker enable" + " b2'");
    }

    private static BrokerStatus broker(String id, long clock) {
        return BrokerStatus.newBuilder()
                .setBroker(id)
                .setClockTime(Timestamps.fromMillis(clock))
                .build();
    }
}
