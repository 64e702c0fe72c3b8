package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.rpc.Code;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.client.CallSettings;
import io.usher.node.cli.client.ChannelSource;
import io.usher.node.cli.option.BrokerChannels;
import io.usher.node.config.Address;
import io.usher.proto.v1.CreatePoolRequest;
import io.usher.proto.v1.CreatePoolResponse;
import io.usher.proto.v1.ListPoolsRequest;
import io.usher.proto.v1.ListPoolsResponse;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Which broker is asked when, under which request id, and what the user learns when none served. */
class RetryTest {
    private static final CreatePoolResponse CREATED = CreatePoolResponse.newBuilder()
            .setPool(Pool.newBuilder().setName("pools/office"))
            .build();

    private final FakeBroker first = new FakeBroker();
    private final FakeBroker second = new FakeBroker();

    @BeforeAll
    static void loadClasses() {
        Run.warmUp();
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    @Test
    void asksTheNextBrokerWithTheSameRequestIdWhenOneIsNotReady() {
        first.refuse("CreatePool", Code.UNAVAILABLE, "NOT_READY", "the broker is starting");
        second.answer("CreatePool", CREATED);

        Run run = Run.against(List.of(first, second), "pool", "create", "office");

        assertThat(run.code()).isEqualTo(ExitCode.DONE);
        String requestId = first.onlyRequest(CreatePoolRequest.class).getRequestId();
        assertThat(UUID.fromString(requestId).version()).isEqualTo(4);
        assertThat(second.onlyRequest(CreatePoolRequest.class).getRequestId()).isEqualTo(requestId);
    }

    @Test
    void asksTheNextBrokerWhenOneCannotBeReached() {
        first.close();
        second.answer("ListPools", ListPoolsResponse.getDefaultInstance());

        Run run = Run.against(List.of(first, second), "pool", "list");

        assertThat(run.code()).isEqualTo(ExitCode.DONE);
    }

    @Test
    void asksTheNextBrokerWhenOneDoesNotAnswerInItsShareOfTheTime() {
        first.stream("CreatePool", Message.class, (request, observer) -> {});
        second.answer("CreatePool", CREATED);

        Run run = Run.against(List.of(first, second), "pool", "create", "office", "--timeout", "4s");

        assertThat(run.code()).isEqualTo(ExitCode.DONE);
        assertThat(second.onlyRequest(CreatePoolRequest.class).getRequestId())
                .isEqualTo(first.onlyRequest(CreatePoolRequest.class).getRequestId());
    }

    @Test
    void asksTheSameBrokerAgainWhileTheSiteElectsAPrimary() {
        AtomicInteger calls = new AtomicInteger();
        first.stream("ListPools", Message.class, (request, observer) -> {
            if (calls.incrementAndGet() < 3) {
                observer.onError(FakeBroker.refusal(Code.UNAVAILABLE, "NO_PRIMARY", "no primary"));
            } else {
                observer.onNext(ListPoolsResponse.getDefaultInstance());
                observer.onCompleted();
            }
        });

        Run run = Run.against(first, "pool", "list");

        assertThat(run.code()).isEqualTo(ExitCode.DONE);
        assertThat(calls).hasValue(3);
    }

    @Test
    void neverRepeatsARefusal() {
        first.refuse("CreatePool", Code.RESOURCE_EXHAUSTED, "OVERLOADED", "too much work is under way");
        second.answer("CreatePool", CREATED);

        Run run = Run.against(List.of(first, second), "pool", "create", "office");

        assertThat(run.code()).isEqualTo(ExitCode.NO_ROOM);
        assertThat(second.asked()).isEmpty();
    }

    @Test
    void doesNotKnowTheOutcomeWhenAServerFallsSilentAfterTheRequestLeft() {
        first.stream("CreatePool", Message.class, (request, observer) -> {});

        Run run = Run.against(first, "pool", "create", "office", "--timeout", "3s");

        assertThat(run.code()).isEqualTo(ExitCode.OUTCOME_UNKNOWN);
    }

    @Test
    void knowsThatNothingWasDoneWhenNoPrimaryEverTookTheRequest() {
        first.refuse("CreatePool", Code.UNAVAILABLE, "NO_PRIMARY", "no primary");

        Run run = Run.against(first, "pool", "create", "office", "--timeout", "2s");

        assertThat(run.code()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err()).startsWith("error: cannot create pools/office; no primary [NO_PRIMARY]; ");
    }

    @Test
    void knowsThatNothingWasDoneWhenTheOnlyBrokerIsDisabled() {
        first.refuse("CreatePool", Code.UNAVAILABLE, "BROKER_NOT_SERVING", "broker b1 is disabled");

        Run run = Run.against(first, "pool", "create", "office", "--timeout", "2s");

        assertThat(run.code()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err())
                .isEqualTo("error: cannot create pools/office; broker b1 is disabled [BROKER_NOT_SERVING]; specify"
                        + " another broker with --server, or enable this one with 'usher broker enable'\n");
    }

    @Test
    void tellsTheRequestIdToRepeatWithWhenTheReplyWasLostAndALaterBrokerDidNotTakeTheRepetition() {
        first.refuse("CreatePool", Code.UNAVAILABLE, "OUTCOME_UNKNOWN", "no outcome in time");
        second.refuse("CreatePool", Code.RESOURCE_EXHAUSTED, "OVERLOADED", "too much work is under way");

        Run run = Run.against(List.of(first, second), "pool", "create", "office");

        String requestId = first.onlyRequest(CreatePoolRequest.class).getRequestId();
        assertThat(run.code()).isEqualTo(ExitCode.OUTCOME_UNKNOWN);
        assertThat(run.err())
                .startsWith("error: the outcome is unknown: create pools/office; ")
                .contains("--request-id " + requestId);
    }

    @Test
    void knowsTheOutcomeWhenALaterBrokerRefusesForAReason() {
        first.refuse("CreatePool", Code.UNAVAILABLE, "OUTCOME_UNKNOWN", "no outcome in time");
        second.refuse("CreatePool", Code.ALREADY_EXISTS, "POOL_EXISTS", "pool office exists");

        Run run = Run.against(List.of(first, second), "pool", "create", "office");

        assertThat(run.code()).isEqualTo(ExitCode.CONFLICT);
    }

    @Test
    void repeatsUnderTheRequestIdThatTheUserGives() {
        first.answer("CreatePool", CREATED);

        Run.against(first, "pool", "create", "office", "--request-id", "again");

        assertThat(first.onlyRequest(CreatePoolRequest.class).getRequestId()).isEqualTo("again");
    }

    @Test
    void givesUpAtOnceWhenNobodyListens() {
        int port = FreePorts.next(1);
        long started = System.nanoTime();

        Run run = Run.of("pool", "create", "office", "--server", "127.0.0.1:" + port, "--timeout", "1h");

        assertThat(run.code()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err())
                .contains("127.0.0.1:" + port + " cannot be reached: Connection refused")
                .contains("check that a broker is running there");
        assertThat(System.nanoTime() - started).isLessThan(30_000_000_000L);
    }

    /** As the first connection with TLS on a busy machine. */
    @Test
    void givesABrokerItsTimeHoweverLongTheClientTookToGetReady() {
        first.answer("ListPools", ListPoolsResponse.getDefaultInstance());
        Duration time = Duration.ofSeconds(2);
        ChannelSource slow = server -> {
            LockSupport.parkNanos(time.toNanos());
            return BrokerChannels.plain().open(server);
        };
        CallSettings settings =
                new CallSettings(List.of(Address.parse(first.address())), time, Optional.empty(), Duration.ZERO);

        try (BrokerClient client = new BrokerClient(slow, settings)) {
            assertThat(client.call(PoolServiceGrpc.getListPoolsMethod(), ListPoolsRequest.getDefaultInstance()))
                    .isEqualTo(ListPoolsResponse.getDefaultInstance());
        }
    }

    @Test
    void hintsAtTlsWhereAServerHangsUpOnWhoeverSpeaksWithoutIt() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            Thread hangingUp = new Thread(() -> hangUp(server), "hanging-up");
            hangingUp.start();

            Run run = Run.of("pool", "list", "--server", "127.0.0.1:" + server.getLocalPort(), "--timeout", "1s");

            assertThat(run.code()).isEqualTo(ExitCode.UNAVAILABLE);
            assertThat(run.err()).contains("if the broker uses TLS, add --ca FILE, or --tls");
        }
    }

    private static void hangUp(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                // As a TLS server does with what is no greeting: it reads, and closes.
                assertThat(client.getInputStream().read()).isPositive();
            } catch (IOException e) {
                assertThat(e).as("the test is over, or the client has gone").isNotNull();
            }
        }
    }
}
