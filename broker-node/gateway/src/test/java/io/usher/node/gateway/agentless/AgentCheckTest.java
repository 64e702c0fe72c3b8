package io.usher.node.gateway.agentless;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.agent.load.LoadSample;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(30)
class AgentCheckTest {

    private ServerSocket service;
    private AgentCheck check;

    @BeforeEach
    void listen() throws IOException {
        service = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        check = new AgentCheck(new InetSocketAddress(service.getInetAddress(), service.getLocalPort()));
    }

    @AfterEach
    void close() throws IOException {
        service.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "75%|250|false",
                "up ready 40%|600|false",
                "UP,READY,12.5%|880|false",
                "150%|0|false",
                "0%|1000|true",
                "drain|0|true",
                "maint 80%|200|true",
                "down#disk full, 10% up|0|true",
                "stopped|0|true",
                "maxconn:30 50%|500|false",
                "-5% 99999999999999999999% % HTTP/1.1|0|false"
            })
    void readsAnAnswer(String line, int cpuPermille, boolean draining) throws IOException {
        LoadSample load = answer(line + "\r\n");

        assertThat(load.cpuPermille()).isEqualTo(cpuPermille);
        assertThat(load.draining()).isEqualTo(draining);
    }

    @Test
    void eachStateHoldsUntilTheHostTakesItBack() throws IOException {
        answer("drain down\n");

        assertThat(answer("90%\n").draining()).isTrue();
        assertThat(answer("ready\n").draining()).isTrue();
        assertThat(answer("up\n")).isEqualTo(new LoadSample(100, 0, 0, 1));
    }

    @Test
    void takesAnAnswerThatEndsWithTheConnection() throws IOException {
        CompletableFuture<Void> polled = check.poll();
        try (Socket gateway = service.accept()) {
            gateway.getOutputStream().write("30%".getBytes(StandardCharsets.US_ASCII));
        }
        polled.join();

        assertThat(check.sample().cpuPermille()).isEqualTo(700);
    }

    @Test
    void readsOnlyTheStartOfALongAnswer() throws IOException {
        assertThat(answer("30% " + "x".repeat(600) + " drain")).isEqualTo(new LoadSample(700, 0, 0, 1));
    }

    @Test
    void forgetsTheAnswersOfAServiceThatIsGone() throws IOException {
        answer("drain 20%\n");
        service.close();

        for (int i = 1; i < AgentCheck.MAX_UNANSWERED; i++) {
            check.poll().join();
        }
        assertThat(check.sample().draining()).isTrue();
        check.poll().join();
        assertThat(check.sample()).isEqualTo(new LoadSample(0, 0, 0, 1));
    }

    /** Keeps the connection open, as a service may. */
    private LoadSample answer(String text) throws IOException {
        CompletableFuture<Void> polled = check.poll();
        try (Socket gateway = service.accept()) {
            gateway.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            polled.join();
        }
        return check.sample();
    }
}
