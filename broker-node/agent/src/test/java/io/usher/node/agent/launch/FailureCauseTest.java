package io.usher.node.agent.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.Launch;
import io.usher.proto.v1.LaunchFailureCause;
import org.junit.jupiter.api.Test;

/** The session helper learns what to tell a user whose application fails. */
class FailureCauseTest {
    @Test
    void isPartOfTheRequestIfTheBrokerKnowsIt() {
        assertThat(request(LaunchFailureCause.LAUNCH_FAILURE_CAUSE_OUTDATED_HOST))
                .contains("\"failureCause\":\"outdated-host\"");
        assertThat(request(LaunchFailureCause.LAUNCH_FAILURE_CAUSE_NOT_INSTALLED))
                .contains("\"failureCause\":\"not-installed\"");
        assertThat(request(LaunchFailureCause.LAUNCH_FAILURE_CAUSE_UNSPECIFIED)).doesNotContain("failureCause");
    }

    private static String request(LaunchFailureCause cause) {
        Launch launch = Launch.newBuilder()
                .setKind(Launch.Kind.KIND_APPLICATION)
                .setResource("resources/gimp")
                .setFailureCause(cause)
                .build();
        return HelperProtocol.request("7-0", launch, false);
    }
}
