package io.usher.it.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import io.grpc.MethodDescriptor;
import io.usher.it.client.CallOutcome;
import io.usher.it.client.CallingClient;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whether the demo tells a slow machine from a broken promise. */
class PeopleTest {

    private static final byte[] CONFIRM = {3, 0, 0, 11, 6, (byte) 0xD0, 0, 0, 0, 0, 0};
    private static final byte[] FAILURE = {3, 0, 0, 19, 14, (byte) 0xD0, 0, 0, 0, 0, 0, 3, 0, 8, 0, 3, 0, 0, 0};

    private ServerSocket host;

    /** A host that takes the tickets which say "good". */
    @BeforeEach
    void openHost() throws IOException {
        host = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread door = new Thread(this::answer);
        door.setDaemon(true);
        door.start();
    }

    @AfterEach
    void closeHost() throws IOException {
        host.close();
    }

    private void answer() {
        while (!host.isClosed()) {
            try (Socket client = host.accept()) {
                byte[] packet = new byte[256];
                int length = client.getInputStream().read(packet);
                boolean good = new String(packet, 0, length, StandardCharsets.ISO_8859_1).contains("good");
                client.getOutputStream().write(good ? CONFIRM : FAILURE);
            } catch (IOException e) {
                if (!host.isClosed()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    @Test
    void aUserWhoseTicketRanOutAsksAgainAndNoPromiseIsBroken() {
        DemoReport report = reportOf(new Site("ran out", -1));

        assertThat(report.broken()).isEmpty();
        assertThat(report.text()).contains("1: this machine is slow");
    }

    @Test
    void aGoodTicketThatIsRefusedBreaksAPromise() {
        DemoReport report = reportOf(new Site("forged", 30_000));

        assertThat(report.broken()).containsExactly("every valid ticket is accepted: 1 refused");
    }

    /** One user comes, after the kill. */
    private DemoReport reportOf(Site site) {
        long kill = System.nanoTime();
        try (People people = new People(site, 1, 1)) {
            await().atMost(Duration.ofSeconds(30)).until(people::isOver);
            LogonResult visit = people.visits().get(0);
            Session found = Session.newBuilder()
                    .setName(visit.session())
                    .setUser(visit.user())
                    .setHost(visit.host())
                    .setFence(visit.fence())
                    .build();
            return new DemoReport(
                    1,
                    people.visits(),
                    people.failures(),
                    List.of(found),
                    List.of("hosts/h1"),
                    kill,
                    Map.of("b1", "00", "b2", "00"));
        }
    }

    /** Gives a first ticket of that text and lifetime, and then good ones. */
    private final class Site implements CallingClient {

        private final String first;
        private final long lifetimeMillis;
        private final AtomicInteger asked = new AtomicInteger();

        Site(String first, long lifetimeMillis) {
            this.first = first;
            this.lifetimeMillis = lifetimeMillis;
        }

        @Override
        @SuppressWarnings("unchecked")
        public <Q extends Message, A extends Message> CallOutcome<A> call(
                MethodDescriptor<Q, A> method, Q request, Duration limit) {
            int number = asked.incrementAndGet();
            long lifetime = number == 1 ? lifetimeMillis : 30_000;
            Assignment assignment = Assignment.newBuilder()
                    .setSession("sessions/s-" + ((AssignSessionRequest) request).getUser())
                    .setHost("hosts/h1")
                    .setFence(number + "-0")
                    .setEndpoint("127.0.0.1:" + host.getLocalPort())
                    .setTicket(number == 1 ? first : "good")
                    .setTicketExpireTime(Timestamps.fromMillis(System.currentTimeMillis() + lifetime))
                    .build();
            return (CallOutcome<A>) new CallOutcome.Answered<>(
                    AssignSessionResponse.newBuilder().setAssignment(assignment).build(), "b1");
        }
    }
}
