package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.rpc.Code;
import io.grpc.Status;
import io.usher.node.cli.ExitCode;
import io.usher.proto.v1.ResponseHeader;
import io.usher.proto.v1.WatchSessionsResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The token goes to brokers alone: over TLS, or on loopback. */
class TokenFileTest {

    private static final String TOKEN = "eyJhbGciOiJFUzI1NiJ9.c2VjcmV0.c2lnbmVk";

    private final FakeBroker broker = new FakeBroker();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void stop() {
        broker.close();
    }

    private String file(String content) throws IOException {
        return Files.writeString(directory.resolve("token"), content).toString();
    }

    @Test
    void isShownOnEveryCallAndPrintedNowhere() throws IOException {
        broker.refuse("ListPools", Code.UNAUTHENTICATED, "UNAUTHENTICATED", "no");

        Run run = Run.against(broker, "pool", "list", "--verbose", "--token-file", file(TOKEN + "\n"));

        assertThat(broker.authorizations()).isNotEmpty().containsOnly("Bearer " + TOKEN);
        assertThat(run.out() + run.err()).doesNotContain(TOKEN).doesNotContain("c2VjcmV0");
    }

    @Test
    void isReadHoweverEditorsAndShellsSaveIt() throws IOException {
        broker.refuse("ListPools", Code.NOT_FOUND, "POOL_NOT_FOUND", "there is none");
        Path file = directory.resolve("saved");
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Files.writeString(file, "\uFEFF" + TOKEN + "\r\n", charset);
            assertThat(Run.against(broker, "pool", "list", "--token-file", file.toString())
                            .code())
                    .as(charset.name())
                    .isEqualTo(ExitCode.NOT_FOUND);
        }

        assertThat(broker.authorizations()).hasSize(3).containsOnly("Bearer " + TOKEN);
    }

    /** Directories put a few hundred groups into one. */
    @Test
    void isAsLongAsBrokersTakeOne() throws IOException {
        String longest = "t".repeat(30 << 10);
        broker.refuse("ListPools", Code.NOT_FOUND, "POOL_NOT_FOUND", "there is none");

        Run run = Run.against(broker, "pool", "list", "--site", "s".repeat(63), "--token-file", file(longest));
        Run tooLong = Run.against(broker, "pool", "list", "--token-file", file(longest + "t"));

        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(broker.authorizations()).containsExactly("Bearer " + longest);
        assertThat(tooLong.code()).isEqualTo(ExitCode.USAGE);
        assertThat(tooLong.err()).contains("at most 30720 characters");
    }

    @Test
    void isTheLatestInTheFileWhenAWatchGoesOn() throws IOException {
        AtomicInteger streams = new AtomicInteger();
        broker.stream("WatchSessions", Message.class, (request, observer) -> {
            if (streams.incrementAndGet() == 1) {
                replace("second");
                observer.onError(Status.UNAVAILABLE.asRuntimeException());
            } else if (streams.get() == 2) {
                replace("");
                observer.onError(Status.UNAVAILABLE.asRuntimeException());
            } else {
                observer.onCompleted();
            }
        });

        Run run = Run.against(broker, "watch", "sessions", "--token-file", file("first"));

        assertThat(run.code()).isEqualTo(ExitCode.DONE);
        assertThat(broker.authorizations()).containsExactly("Bearer first", "Bearer second", "Bearer second");
    }

    @Test
    void isTheNextOneWhenTheOneBeforeExpiresDuringAWatch() throws IOException {
        AtomicInteger streams = new AtomicInteger();
        broker.stream("WatchSessions", Message.class, (request, observer) -> {
            if (streams.incrementAndGet() == 1) {
                observer.onNext(progress());
                replace("second");
                observer.onError(FakeBroker.refusal(Code.UNAUTHENTICATED, "UNAUTHENTICATED", "it has expired"));
            } else {
                observer.onCompleted();
            }
        });

        Run run = Run.against(broker, "watch", "sessions", "--token-file", file("first"));

        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
        assertThat(broker.authorizations()).containsExactly("Bearer first", "Bearer second");
    }

    @Test
    void isShownOnceMoreWhenItHasExpiredAndThereIsNoOther() throws IOException {
        AtomicInteger streams = new AtomicInteger();
        broker.stream("WatchSessions", Message.class, (request, observer) -> {
            if (streams.incrementAndGet() == 1) {
                observer.onNext(progress());
            }
            observer.onError(FakeBroker.refusal(Code.UNAUTHENTICATED, "UNAUTHENTICATED", "it has expired"));
        });

        Run run = Run.against(broker, "watch", "sessions", "--token-file", file("first"));

        assertThat(run.code()).isEqualTo(ExitCode.NOT_PERMITTED);
        assertThat(run.err()).contains("it has expired");
        assertThat(streams).hasValue(2);
    }

    private static WatchSessionsResponse progress() {
        return WatchSessionsResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(7))
                .build();
    }

    private void replace(String token) {
        try {
            file(token);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void isNotSentWhereOthersCouldReadIt() throws IOException {
        Run run = Run.in(Map.of("USHER_SERVER", "10.9.9.9:7400"), "pool", "list", "--token-file", file(TOKEN));

        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("is not a loopback address").doesNotContain(TOKEN);
    }

    @Test
    void saysThatAFileHoldsNoTokenWithoutShowingWhatItHolds() throws IOException {
        Run run = Run.against(broker, "pool", "list", "--token-file", file("two words"));

        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("cannot use the token").doesNotContain("two words");
        Files.write(directory.resolve("binary"), new byte[] {'t', (byte) 0xe4, 'k'});
        assertThat(Run.against(broker, "pool", "list", "--token-file", directory.resolve("binary") + "")
                        .err())
                .contains("cannot use the token")
                .doesNotContainIgnoringCase("0xe4");
        assertThat(broker.authorizations()).isEmpty();
        assertThat(Run.against(broker, "pool", "list", "--token-file", "/nowhere/token")
                        .err())
                .contains("cannot read the token");
    }
}
