package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import com.google.rpc.Code;
import io.grpc.Status;
import io.usher.node.cli.ExitCode;
import io.usher.proto.v1.ResponseHeader;
import io.usher.proto.v1.Session;
import io.usher.proto.v1.SessionEvent;
import io.usher.proto.v1.WatchSessionsRequest;
import io.usher.proto.v1.WatchSessionsResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Streams of changes: nothing missed, nothing twice, whichever broker serves. */
class WatchTest {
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

    private static WatchSessionsResponse granted(long revision, String session) {
        return WatchSessionsResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder()
                        .setRevision(revision)
                        .setLogTime(Timestamps.fromMillis(Run.NOW.toEpochMilli())))
                .addEvents(SessionEvent.newBuilder()
                        .setChange(SessionEvent.Change.CHANGE_GRANTED)
                        .setSession(Session.newBuilder()
                                .setName("sessions/" + session)
                                .setUser("alice")
                                .setHost("hosts/h1")
                                .setState(Session.State.STATE_PENDING)))
                .build();
    }

    private static WatchSessionsResponse progress(long revision) {
        return WatchSessionsResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(revision))
                .build();
    }

    @Test
    void keepsItsColumnsWithLongRevisions() {
        first.stream("WatchSessions", WatchSessionsRequest.class, (request, observer) -> {
            observer.onNext(progress(1_234_567_890_123L));
            observer.onNext(granted(1_234_567_890_124L, "s-1234567890124-0"));
            observer.onError(Status.PERMISSION_DENIED.asRuntimeException());
        });

        List<String> lines =
                Run.against(first, "watch", "sessions").out().lines().toList();

        assertThat(lines).hasSize(2);
        for (String[] column : new String[][] {{"CHANGE", "granted"}, {"SESSION", "s-"}, {"USER", "alice"}}) {
            assertThat(lines.get(1).toLowerCase(Locale.ROOT).indexOf(column[1]))
                    .as(String.join("\n", lines))
                    .isEqualTo(lines.get(0).indexOf(column[0]));
        }
    }

    @Test
    void goesOnAfterTheLastRevisionOnTheNextBroker() {
        first.stream("WatchSessions", Message.class, (request, observer) -> {
            observer.onNext(granted(88, "41"));
            observer.onNext(progress(90));
            observer.onError(Status.UNAVAILABLE.asRuntimeException());
        });
        second.stream("WatchSessions", Message.class, (request, observer) -> {
            observer.onNext(granted(91, "42"));
            observer.onCompleted();
        });

        Run run = Run.against(List.of(first, second), "watch", "sessions", "--after-revision", "80");

        assertThat(run.code()).isEqualTo(ExitCode.DONE);
        assertThat(run.out()).isEqualTo("""
                        TIME       REVISION  CHANGE            SESSION   USER          HOST          STATE
                        12:00:00Z  88        granted           41        alice         h1            PENDING
                        12:00:00Z  91        granted           42        alice         h1            PENDING
                        """);
        assertThat(first.onlyRequest(WatchSessionsRequest.class).getAfterRevision())
                .isEqualTo(80);
        assertThat(second.onlyRequest(WatchSessionsRequest.class).getAfterRevision())
                .isEqualTo(90);
    }

    @Test
    void listsThePresentAgainWhenItBrokeOffBeforeTheFirstChange() {
        first.stream("WatchSessions", Message.class, (request, observer) -> {
            observer.onNext(granted(88, "41").toBuilder().setInitial(true).build());
            observer.onError(Status.UNAVAILABLE.asRuntimeException());
        });
        second.stream("WatchSessions", Message.class, (request, observer) -> observer.onCompleted());

        Run.against(List.of(first, second), "watch", "sessions");

        assertThat(second.onlyRequest(WatchSessionsRequest.class).getAfterRevision())
                .isZero();
    }

    @Test
    void printsOneMessageALineForPrograms() {
        first.stream("WatchSessions", Message.class, (request, observer) -> {
            observer.onNext(granted(88, "41"));
            observer.onNext(progress(90));
            observer.onCompleted();
        });

        Run run = Run.against(first, "watch", "sessions", "-o", "json");

        assertThat(run.out().lines())
                .hasSize(2)
                .allSatisfy(line -> assertThat(line).startsWith("{").endsWith("}"));
    }

    @Test
    void saysWhatToDoWhenTheRevisionIsNoLongerKept() {
        first.refuse("WatchSessions", Code.OUT_OF_RANGE, "REVISION_COMPACTED", "changes are kept from 4000 on");

        Run run = Run.against(first, "watch", "sessions", "--after-revision", "5");

        assertThat(run.code()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.err()).contains("[REVISION_COMPACTED]").contains("watch without --after-revision");
    }

    @Test
    void triesAgainWhileTheTimeOfACallLasts() {
        AtomicInteger calls = new AtomicInteger();
        first.stream("WatchSessions", Message.class, (request, observer) -> {
            if (calls.incrementAndGet() < 3) {
                observer.onError(FakeBroker.refusal(Code.UNAVAILABLE, "NOT_READY", "starting"));
            } else {
                observer.onCompleted();
            }
        });

        Run run = Run.against(first, "watch", "sessions");

        assertThat(run.code()).isEqualTo(ExitCode.DONE);
        assertThat(calls).hasValue(3);
    }

    @Test
    void goesOnAfterAQuietTimeThatWasLongerThanTheTimeOfACall() {
        first.stream("WatchSessions", Message.class, (request, observer) -> {
            observer.onNext(granted(88, "41"));
            var _ = CompletableFuture.runAsync(
                    () -> observer.onError(Status.UNAVAILABLE.asRuntimeException()),
                    CompletableFuture.delayedExecutor(2_500, TimeUnit.MILLISECONDS));
        });
        second.stream("WatchSessions", Message.class, (request, observer) -> observer.onCompleted());

        Run run = Run.against(List.of(first, second), "watch", "sessions", "--timeout", "2s");

        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
        assertThat(second.onlyRequest(WatchSessionsRequest.class).getAfterRevision())
                .isEqualTo(88);
    }

    /** As a broker does whose process was stopped: its system takes the connection. */
    @Test
    @Timeout(60)
    void goesOnWithTheNextBrokerWhereOneTakesTheConnectionAndSaysNothing() throws IOException {
        second.stream("WatchSessions", Message.class, (request, observer) -> observer.onCompleted());
        try (ServerSocket hanging = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String servers = "127.0.0.1:" + hanging.getLocalPort() + "," + second.address();

            Run run = Run.in(Map.of("USHER_SERVER", servers), "watch", "sessions", "--timeout", "2s");

            assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
        }
    }

    @Test
    void endsWhenNobodyReadsTheOutputAnyMore() {
        first.stream("WatchSessions", Message.class, (request, observer) -> {
            observer.onNext(granted(88, "41"));
            observer.onCompleted();
        });

        Run run = Run.into(new LostOutput("Broken pipe"), "watch", "sessions", "--server", first.address());

        assertThat(run.code()).isEqualTo(ExitCode.OUTPUT_LOST);
        assertThat(run.err()).isEmpty();
    }

    @Test
    void givesUpWhenNoBrokerServesForTheTimeOfACall() {
        first.refuse("WatchSessions", Code.UNAVAILABLE, "NOT_READY", "starting");

        Run run = Run.against(first, "watch", "sessions", "--timeout", "200ms");

        assertThat(run.code()).isEqualTo(ExitCode.UNAVAILABLE);
    }
}
