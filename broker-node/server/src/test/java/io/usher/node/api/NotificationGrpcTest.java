package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Durations;
import io.usher.proto.v1.ListNotificationRulesRequest;
import io.usher.proto.v1.NotificationRule;
import io.usher.proto.v1.NotificationRule.Measure;
import io.usher.proto.v1.NotificationServiceGrpc;
import io.usher.proto.v1.NotificationServiceGrpc.NotificationServiceBlockingStub;
import io.usher.proto.v1.SetNotificationRuleRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Rules of notifications over gRPC. */
class NotificationGrpcTest {

    private static final NotificationRule FULL = NotificationRule.newBuilder()
            .setName("notificationRules/full")
            .setMeasure(Measure.MEASURE_SEATS)
            .setPool("pools/office")
            .setAbove(90)
            .setHoldTime(Durations.fromMinutes(5))
            .build();

    private final ApiFixture api = new ApiFixture().furnish();
    private final NotificationServiceBlockingStub notifications = NotificationServiceGrpc.newBlockingStub(api.channel);

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void keepsEverythingThatWasSet() {

        assertThat(set(FULL)).isEqualTo(FULL);
        assertThat(notifications
                        .listNotificationRules(ListNotificationRulesRequest.getDefaultInstance())
                        .getRulesList())
                .containsExactly(FULL);
    }

    @Test
    void reportsMalformedFields() {
        NotificationRule wrong = FULL.toBuilder()
                .setName("full")
                .setMeasure(Measure.MEASURE_UNSPECIFIED)
                .setPool("office")
                .build();

        assertThat(Errors.of(() -> set(wrong)).fields())
                .containsExactlyInAnyOrder("rule.name", "rule.measure", "rule.pool");
        assertThat(Errors.of(() -> set(FULL.toBuilder().setAbove(100).build())).fields())
                .containsExactly("rule");
        assertThat(Errors.of(() -> set(FULL.toBuilder()
                                .setHoldTime(Durations.fromDays(8))
                                .build()))
                        .fields())
                .containsExactly("rule");
    }

    private NotificationRule set(NotificationRule rule) {
        return notifications
                .setNotificationRule(
                        SetNotificationRuleRequest.newBuilder().setRule(rule).build())
                .getRule();
    }
}
