package io.usher.node.wire;

import com.google.protobuf.Timestamp;
import io.usher.core.model.Identifier;
import io.usher.node.condition.Condition;
import io.usher.node.condition.ConditionType;
import io.usher.node.condition.ListedCondition;
import io.usher.node.condition.Problem;
import io.usher.proto.v1.SiteCondition;

/** Maps conditions to the API's message, and back. */
public final class ConditionMessages {
    private static final int MAX_TEXT = 1_000;

    private ConditionMessages() {}

    public static SiteCondition toProto(Condition condition) {
        return SiteCondition.newBuilder()
                .setType(condition.type().id())
                .setSeverity(SiteCondition.Severity.valueOf(
                        "SEVERITY_" + condition.type().severity()))
                .addSubjects(condition.subject())
                .setCause(condition.problem().cause())
                .setRemedy(condition.problem().remedy())
                .build();
    }

    public static SiteCondition toProto(ListedCondition listed) {
        return toProto(listed.condition()).toBuilder()
                .clearSubjects()
                .addAllSubjects(listed.subjects())
                .setStartTime(Timestamp.newBuilder().setSeconds(listed.since().getEpochSecond()))
                .setMessage(listed.message())
                .build();
    }

    /** Reads what another machine has reported, and makes it fit for a terminal. */
    public static Condition fromProto(SiteCondition given) {
        return ConditionType.withId(given.getType())
                .orElse(ConditionType.OTHER)
                .of(
                        given.getSubjectsList().stream().findFirst().orElse(Condition.SITE),
                        new Problem(
                                Identifier.sanitizeText(given.getCause(), MAX_TEXT),
                                Identifier.sanitizeText(given.getRemedy(), MAX_TEXT)));
    }
}
