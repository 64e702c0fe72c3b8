package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionSource;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.agent.session.UserMessage;
import io.usher.proto.v1.ConnectRequest.ActionReport;
import io.usher.proto.v1.ConnectResponse.Order;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class OrderedMessagesTest {
    private static final int AT_A_TIME = 8;

    @Test
    void showsMessagesToManyUsersAtATime() {
        SlowDisplays displays = new SlowDisplays();
        Orders orders = new Orders(
                displays,
                Runnable::run,
                new Presence(Duration.ofMinutes(1), new NameCheck(warning -> {})),
                new RefusedSessions(),
                () -> Duration.ZERO);
        List<Order> messages = IntStream.range(0, 3 * AT_A_TIME)
                .mapToObj(OrderedMessagesTest::message)
                .toList();
        List<Orders.Carried> reported = new ArrayList<>();

        orders.carryOut(messages, reported::add);

        assertThat(reported).hasSize(1);
        assertThat(reported.get(0).reports()).hasSize(messages.size());
        assertThat(reported.get(0).reports())
                .extracting(ActionReport::getFailure)
                .containsOnly("");
        assertThat(displays.ofFirstUser).as("in the order of request").containsExactly("text 0", "text 8", "text 16");
    }

    private static Order message(int number) {
        return Order.newBuilder()
                .setOrderId("60-" + number)
                .setKind(Order.Kind.KIND_MESSAGE)
                .setSession("sessions/s-50-" + number)
                .setKey("desktop-" + number % AT_A_TIME)
                .setText("text " + number)
                .build();
    }

    /** Shows a message only while as many others are being shown. */
    private static final class SlowDisplays implements SessionSource {
        private final CyclicBarrier together = new CyclicBarrier(AT_A_TIME);
        private final List<String> ofFirstUser = new CopyOnWriteArrayList<>();

        @Override
        public void message(String key, UserMessage message) throws SessionSourceException {
            if (key.equals("desktop-0")) {
                ofFirstUser.add(message.text());
            }
            try {
                together.await(10, TimeUnit.SECONDS);
            } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
                throw new SessionSourceException(SessionSourceException.Kind.TIMEOUT, "shown alone", e);
            }
        }

        @Override
        public List<ObservedSession> observe() {
            return List.of();
        }

        @Override
        public void end(String key) {}

        @Override
        public void disconnect(String key) {}
    }
}
