package io.usher.node.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.Any;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import io.grpc.protobuf.StatusProto;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What an agent logs of brokers that do not take it. */
class AgentLogTest {
    private final Logger log = (Logger) LoggerFactory.getLogger(BrokerLink.class);
    private final ListAppender<ILoggingEvent> said = new ListAppender<>();
    private final AgentFixture fixture = new AgentFixture();

    @BeforeEach
    void listen() {
        said.start();
        log.addAppender(said);
        log.setLevel(Level.INFO);
    }

    @AfterEach
    void close() {
        fixture.close();
        log.detachAppender(said);
        log.setLevel(null);
    }

    @Test
    void warnsOfABrokerThatRefusesTheHostAndSaysWhy() {
        Status refusal = Status.newBuilder()
                .setCode(Code.FAILED_PRECONDITION_VALUE)
                .setMessage("the host belongs to another pool")
                .addDetails(Any.pack(ErrorInfo.getDefaultInstance()))
                .build();

        fixture.startAnew(false, fresh -> fresh.refusal = Optional.of(StatusProto.toStatusRuntimeException(refusal)));

        await().untilAsserted(() -> assertThat(List.copyOf(said.list))
                .filteredOn(event -> event.getFormattedMessage().endsWith(": the host belongs to another pool"))
                .isNotEmpty()
                .allSatisfy(event -> {
                    assertThat(event.getLevel()).isEqualTo(Level.WARN);
                    assertThat(event.getFormattedMessage()).startsWith("host=host-1 was refused by broker=");
                }));
    }
}
