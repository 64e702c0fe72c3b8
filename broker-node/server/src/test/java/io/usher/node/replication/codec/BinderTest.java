package io.usher.node.replication.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import io.usher.core.command.Reply;
import io.usher.core.model.LogTime;
import io.usher.core.model.StoredNames;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.pool.PoolId;
import io.usher.core.model.session.Session;
import io.usher.core.model.session.SessionParts;
import io.usher.core.state.StateImage;
import io.usher.proto.internal.v1.LabelRecord;
import io.usher.proto.internal.v1.PoolScalingRecord;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Against real messages with records that do not fit. */
class BinderTest {

    record Label(String key, String value) {}

    record Forgetful(String key) {}

    record Talkative(String key, String value, String colour) {}

    record Mistyped(String key, int value) {}

    record Listed(String key, List<String> value) {}

    record Scaling(PoolId pool, DecisionRule direction, LogTime since, int advisedHosts) {}

    record Pair(String key, Rest rest) {}

    record Rest(String value) {}

    @Test
    void writesRecordsAsMessagesByName() {
        assertThat(readBack(new Label("gpu", "yes"))).isEqualTo(new Label("gpu", "yes"));
        assertThat(readBack(new Label("", "ü".repeat(10_000)))).isEqualTo(new Label("", "ü".repeat(10_000)));
    }

    @Test
    void writesAnInnerRecordWithoutAFieldIntoTheMessageItself() {
        assertThat(readBack(new Pair("gpu", new Rest("yes")))).isEqualTo(new Pair("gpu", new Rest("yes")));
    }

    @Test
    void refusesAFieldWithoutAComponent() {
        assertRefused(Forgetful.class, LabelRecord.getDescriptor(), "usher.internal.v1.LabelRecord.value");
    }

    @Test
    void refusesAComponentWithoutAField() {
        assertRefused(Talkative.class, LabelRecord.getDescriptor(), "Talkative.colour");
    }

    @Test
    void refusesComponentsThatAFieldCannotHold() {
        assertRefused(Mistyped.class, LabelRecord.getDescriptor(), "LabelRecord.value");
        assertRefused(Listed.class, LabelRecord.getDescriptor(), "LabelRecord.value");
    }

    @Test
    void refusesAnEnumWithOtherConstants() {
        assertRefused(Scaling.class, PoolScalingRecord.getDescriptor(), "ScalingDirectionCode");
    }

    /** A rule whose component was renamed would be passed over, and with it what old logs mean. */
    @Test
    void hasNoRuleForAComponentThatIsGone() {
        Set<String> components = new HashSet<>();
        List.of(Proposal.class, Reply.class, StateImage.class).forEach(type -> collect(type, components));

        assertThat(components).containsAll(BindingRules.MISSING.keySet()).containsAll(BindingRules.NAMES.keySet());
    }

    private static void collect(Class<?> type, Set<String> names) {
        if (type == Session.class) {
            collect(SessionParts.class, names);
        } else if (type.isRecord()) {
            names.add(StoredNames.of(type));
            for (RecordComponent component : type.getRecordComponents()) {
                if (names.add(BindingRules.name(type, component))) {
                    collect(BindingRules.valueType(component), names);
                }
            }
        } else if (type.isInterface()) {
            BindingRules.records(type).forEach(one -> collect(one, names));
        }
    }

    private static <T extends Record> Object readBack(T value) {
        @SuppressWarnings("unchecked")
        RecordCodec<T> codec = new RecordCodec<>((Class<T>) value.getClass(), LabelRecord.getDescriptor(), "a label");
        return codec.decode(codec.encode(value).newCodedInput());
    }

    private static void assertRefused(Class<?> type, Descriptor message, String culprit) {
        assertThatThrownBy(() -> new Binder().bind(type, message))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(culprit);
    }
}
