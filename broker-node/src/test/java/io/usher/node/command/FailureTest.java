package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import com.google.rpc.BadRequest;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import io.usher.client.CallFailedException;
import io.usher.client.Failure;
import io.usher.node.cli.Advice;
import io.usher.node.cli.ExitCode;
import io.usher.node.cli.FailureText;
import io.usher.node.cli.Terminal;
import io.usher.node.pki.Authority;
import io.usher.node.pki.PemFiles;
import io.usher.proto.v1.ErrorReason;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a user reads when a broker refuses, and which exit code a script sees. */
class FailureTest {
    private final FakeBroker broker = new FakeBroker();

    @AfterEach
    void stop() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_FOUND, POOL_NOT_FOUND, NOT_FOUND",
        "ALREADY_EXISTS, POOL_EXISTS, CONFLICT",
        "FAILED_PRECONDITION, POOL_IN_USE, CONFLICT",
        "ABORTED, ETAG_MISMATCH, CONFLICT",
        "INVALID_ARGUMENT, INVALID_FIELD, USAGE",
        "RESOURCE_EXHAUSTED, NO_SEAT, NO_ROOM",
        "PERMISSION_DENIED, PERMISSION_DENIED, NOT_PERMITTED",
        "UNAUTHENTICATED, UNAUTHENTICATED, NOT_PERMITTED"
    })
    void givesEveryKindOfRefusalItsExitCode(Code code, String reason, ExitCode expected) {
        broker.refuse("DeletePool", code, reason, "no");

        Run run = Run.against(broker, "pool", "delete", "office", "--yes");

        assertThat(run.code()).isEqualTo(expected);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).startsWith("error: cannot delete pools/office; no [" + reason + "]; ");
    }

    @Test
    void saysWhatWhyAndWhatToDo() {
        broker.refuse(
                "CreatePool", Code.INVALID_ARGUMENT, "TOO_LARGE", "the request is too large; send less at a time");

        assertThat(Run.against(broker, "pool", "create", "office").err())
                .isEqualTo("error: cannot create pools/office; the request is too large [TOO_LARGE]; send less at a"
                        + " time\n");
    }

    @Test
    void namesTheCommandThatHelpsWhereThereIsOne() {
        broker.refuse("DeletePool", Code.NOT_FOUND, "POOL_NOT_FOUND", "pool office does not exist; list the pools");

        assertThat(Run.against(broker, "pool", "delete", "office", "--yes").err())
                .isEqualTo("error: cannot delete pools/office; pool office does not exist [POOL_NOT_FOUND]; see 'usher"
                        + " pool list'\n");
    }

    /** What a client without TLS sees of a broker with it is one or the other, as the system closes the connection. */
    @ParameterizedTest
    @ValueSource(strings = {"Network closed for unknown reason", "Connection reset"})
    void asksWhetherTheBrokerWantsTls(String message) {
        Failure failure = new Failure(
                "127.0.0.1:7400", Status.Code.UNAVAILABLE, message, Optional.empty(), Map.of(), List.of(), false);

        String text = FailureText.of(
                new CallFailedException.Details("ListPools", "", List.of(failure), failure, Optional.empty()), false);

        assertThat(text).contains("if the broker uses TLS, add --ca FILE");
    }

    @Test
    void speaksOfTokensWhereNobodyWasRecognized() {
        broker.refuse("ListPools", Code.UNAUTHENTICATED, "UNAUTHENTICATED", "the token expired");

        assertThat(Run.against(broker, "pool", "list").err()).contains("a valid token with --token-file");
    }

    @Test
    void namesEveryMalformedField() {
        broker.stream("CreatePool", Message.class, (request, observer) -> observer.onError(malformed()));

        assertThat(Run.against(broker, "pool", "create", "office", "--max-sessions-per-host", "-1")
                        .err()
                        .lines())
                .containsExactly(
                        "error: cannot create pools/office; a field is malformed [INVALID_FIELD]; correct it",
                        "  pool.max_sessions_per_host: expected 1 to 100000, found -1",
                        "  hint: see the limits");
    }

    /** "invalid" is a domain that never exists. */
    @Test
    void asksForAnAuthorityOnlyWhereNoneIsNamed(@TempDir Path directory) throws IOException, GeneralSecurityException {
        Authority authority = Authority.create("test", Instant.now(), Duration.ofDays(1));
        PemFiles.write(directory, "ca", authority.credentials());
        String[] command = {"pool", "list", "--server", "broker.invalid:7400", "--timeout", "5s", "--tls"};

        Run without = Run.of(command);
        Run with = Run.in(Map.of("USHER_CA", directory.resolve("ca.crt").toString()), command);

        assertThat(without.err()).contains("check that a broker is running there", "needs --ca");
        assertThat(with.err()).contains("check that a broker is running there").doesNotContain("--ca");
    }

    private static Throwable malformed() {
        return StatusProto.toStatusRuntimeException(com.google.rpc.Status.newBuilder()
                .setCode(Code.INVALID_ARGUMENT.getNumber())
                .setMessage("a field is malformed; correct it")
                .addDetails(Any.pack(ErrorInfo.newBuilder()
                        .setReason("INVALID_FIELD")
                        .putMetadata("hint", "see the limits")
                        .putMetadata("what", "field")
                        .build()))
                .addDetails(Any.pack(BadRequest.newBuilder()
                        .addFieldViolations(BadRequest.FieldViolation.newBuilder()
                                .setField("pool.max_sessions_per_host")
                                .setDescription("expected 1 to 100000, found -1"))
                        .build()))
                .build());
    }

    static Stream<ErrorReason> reasons() {
        return Arrays.stream(ErrorReason.values())
                .filter(reason -> reason != ErrorReason.ERROR_REASON_UNSPECIFIED)
                .filter(reason -> reason != ErrorReason.UNRECOGNIZED);
    }

    @Test
    void advisesOnlyCommandsThatExist() {
        Stream<String> commands = reasons()
                .flatMap(reason -> Advice.about(reason.name().replace("ERROR_REASON_", "")).stream())
                .flatMap(advice -> java.util.regex.Pattern.compile("'usher ([^']*)'")
                        .matcher(advice)
                        .results()
                        .map(match -> match.group(1)));

        Set<String> known = UsageTest.everyCommand().stream()
                .map(command -> command.getCommandSpec().qualifiedName().replaceFirst("^usher ?", ""))
                .collect(Collectors.toSet());
        assertThat(commands)
                .isNotEmpty()
                .map(command -> command.replaceFirst(" -.*", ""))
                .allSatisfy(command -> assertThat(known).contains(command));
    }

    @Test
    void asksForAYesBeforeItDestroysWhereNobodyCanBeAsked() {
        Run run = Run.against(broker, "session", "end", "41");

        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("'usher session end' cannot be undone; confirm with --yes");
        assertThat(broker.asked()).isEmpty();
    }

    @Test
    void doesNotSayOfTakingAChangeBackThatItCannotBeTakenBack() {
        assertThat(Run.against(broker, "audit", "revert", "812").err())
                .contains("'usher audit revert' overwrites current settings; confirm with --yes");
    }

    @Test
    void doesNothingWhenThePersonAtTheTerminalSaysNo() {
        broker.answer("EndSession", io.usher.proto.v1.EndSessionResponse.getDefaultInstance());
        Run run =
                Run.with(java.util.Map.of("USHER_SERVER", broker.address()), new Person(false), "session", "end", "41");

        assertThat(run.code()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).startsWith("error: nothing was changed; ");
        assertThat(broker.asked()).singleElement().asString().contains("validate_only: true");
    }

    @Test
    void endsTheSessionWhenThePersonAtTheTerminalSaysYes() {
        broker.answer("EndSession", io.usher.proto.v1.EndSessionResponse.getDefaultInstance());

        Run run =
                Run.with(java.util.Map.of("USHER_SERVER", broker.address()), new Person(true), "session", "end", "41");

        assertThat(run.code()).isEqualTo(ExitCode.DONE);
    }

    /** Answers every question the same. */
    private record Person(boolean agrees) implements Terminal {
        @Override
        public boolean isInteractive() {
            return true;
        }

        @Override
        public boolean confirms(String question) {
            assertThat(question).endsWith("lost.").doesNotContain("%");
            return agrees;
        }

        @Override
        public Optional<String> asksForSecret(String question) {
            return Optional.empty();
        }
    }

    @Test
    void meansOneThingByEachExitCode() {
        assertThat(ExitCode.values()).extracting(ExitCode::code).doesNotHaveDuplicates();
        assertThat(ExitCode.values()).extracting(ExitCode::meaning).doesNotHaveDuplicates();
    }

    @Test
    void listsEveryExitCodeInTheHelp() {
        String help = Run.of("--help").out();

        for (ExitCode code : ExitCode.values()) {
            assertThat(help).containsPattern(String.format(Locale.ROOT, "(?m)^  %d +%s", code.code(), code.meaning()));
        }
    }
}
