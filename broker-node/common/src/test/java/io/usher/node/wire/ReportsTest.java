package io.usher.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.AccessEvent;
import io.usher.proto.v1.AccessTotal;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReportsTest {
    @Test
    void everyFailureIsInTheReportOfFailures() {
        assertThat(Reports.KINDS.get("failures"))
                .containsExactlyInAnyOrderElementsOf(Stream.of(AccessEvent.Kind.values())
                        .filter(kind -> kind.name().matches(".*_(FAILED|REFUSED)"))
                        .toList());
    }

    @Test
    void everyFieldOfTheApiHasAColumn() {
        assertThat(Reports.EVENTS.stream().map(Reports.Field::source))
                .containsExactlyInAnyOrderElementsOf(AccessEvent.getDescriptor().getFields());
        assertThat(Reports.TOTALS.stream().map(figure -> figure.field().source()))
                .containsExactlyInAnyOrderElementsOf(AccessTotal.getDescriptor().getFields().stream()
                        .filter(field -> !field.getName().equals("key"))
                        .toList());
    }
}
