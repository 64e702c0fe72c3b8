package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogPosition;
import io.usher.core.model.session.SessionId;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.proto.v1.ConnectRequest.ActionReport;
import io.usher.proto.v1.ConnectResponse.Order;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OrdersTest {
    private static final Order LOG_OFF = Order.newBuilder()
            .setOrderId("60-0")
            .setKind(Order.Kind.KIND_LOG_OFF)
            .setSession("sessions/s-50-0")
            .setKey("7")
            .build();

    private static final SessionId SESSION = new SessionId(new LogPosition(50, 0));

    private final List<Orders.Carried> reported = new ArrayList<>();
    private Duration now = Duration.ofHours(1);

    @Test
    void tellsOfAnOrderThatBrokeTheSource() {
        Orders orders = orders(new Source(key -> {
            throw new IllegalStateException("planned");
        }));

        orders.carryOut(List.of(LOG_OFF), reported::add);

        assertThat(reported).hasSize(1);
        assertThat(reported.get(0).all()).isFalse();
        assertThat(reported.get(0).reports())
                .extracting(ActionReport::getFailure)
                .containsExactly("the agent failed, see its log: planned");
    }

    @Test
    void givesUpASessionThatDoesNotEnd() {
        List<String> asked = new ArrayList<>();
        Orders orders = orders(new Source(asked::add));

        orders.carryOut(List.of(LOG_OFF), reported::add);
        now = now.plusMinutes(4);
        orders.carryOut(List.of(LOG_OFF), reported::add);
        now = now.plusMinutes(1);
        orders.carryOut(List.of(LOG_OFF), reported::add);

        assertThat(asked).containsExactly("7", "7");
        assertThat(reported).extracting(Orders.Carried::all).containsExactly(true, true, false);
        assertThat(reported.get(2).notEnded()).containsExactly(SESSION);
        assertThat(reported.get(2).reports())
                .extracting(ActionReport::getFailure)
                .containsExactly("the session has not ended within 5 minutes; an application may be waiting for user"
                        + " input");

        // The order may come again before the report has arrived.
        orders.carryOut(List.of(LOG_OFF), reported::add);
        assertThat(asked).hasSize(3);
    }

    @Test
    void leavesOrdersForLaterRatherThanBeBlindForLong() {
        List<String> asked = new ArrayList<>();
        Orders orders = orders(new Source(key -> {
            asked.add(key);
            now = now.plusSeconds(6);
        }));
        List<Order> many = Stream.of("1", "2", "3")
                .map(key -> LOG_OFF.toBuilder()
                        .setOrderId("6" + key + "-0")
                        .setKey(key)
                        .build())
                .toList();

        orders.carryOut(many, reported::add);
        assertThat(asked).containsExactly("1", "2");
        assertThat(reported.get(0).all()).isFalse();

        orders.carryOut(many, reported::add);
        assertThat(asked).containsExactly("1", "2", "3", "1");
    }

    private Orders orders(SessionSource source) {
        return new Orders(
                source,
                Runnable::run,
                new Presence(Duration.ofMinutes(1), new NameCheck(warning -> {})),
                new RefusedSessions(),
                () -> now);
    }

    private record Source(Consumer<String> ending) implements SessionSource {
        @Override
        public List<ObservedSession> observe() {
            return List.of();
        }

        @Override
        public void end(String key) {
            ending.accept(key);
        }

        @Override
        public void disconnect(String key) {}
    }
}
