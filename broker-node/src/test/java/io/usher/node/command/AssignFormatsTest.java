package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.cli.ExitCode;
import io.usher.proto.v1.AssignSessionRequest;
import io.usher.proto.v1.AssignSessionResponse;
import io.usher.proto.v1.Assignment;
import io.usher.proto.v1.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Answers for clients that exist already. */
class AssignFormatsTest {

    private static final String FILE = "full address:s:gw:443\r\nusername:s:%s\r\nloadbalanceinfo:s:AbC_-1\r\n";

    private final FakeBroker broker = new FakeBroker();

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void printsTheFileAndNothingElse() {
        answer("alice");

        Run run = Run.against(broker, "assign", "--user", "alice", "desktop", "--rdp", "-");

        assertThat(run.out()).isEqualTo(FILE.replace("%s", "alice"));
        assertThat(((AssignSessionRequest) broker.asked().get(0).request()).getFormatsList())
                .hasSize(1);
    }

    @Test
    void writesTheFileForItsOwnerAndKeepsTheTicketOutOfTheOutput(@TempDir Path directory) throws IOException {
        answer("alice");
        Path file = directory.resolve("desktop.rdp");

        Run run = Run.against(broker, "assign", "--user", "alice", "desktop", "--rdp", file.toString());
        Run json = Run.against(broker, "assign", "--user", "alice", "desktop", "-o", "json", "--rdp", file.toString());

        assertThat(file).content(StandardCharsets.US_ASCII).isEqualTo(FILE.replace("%s", "alice"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(run.out()).contains("ROUTES", "gateway=gw:443", "Open " + file);
        assertThat(run.out() + json.out()).doesNotContain("AbC_-1");
    }

    @Test
    void writesNamesBeyondAsciiAsRemoteDesktopClientsReadThem(@TempDir Path directory) throws IOException {
        answer("jürgen");
        Path file = directory.resolve("desktop.rdp");

        Run.against(broker, "assign", "--user", "jürgen", "desktop", "--rdp", file.toString());

        assertThat(Files.readAllBytes(file)).startsWith(0xFF, 0xFE);
        assertThat(file).content(StandardCharsets.UTF_16).isEqualTo(FILE.replace("%s", "jürgen"));
    }

    /** As root, a file in place of /dev/null would break the machine. */
    @Test
    void writesIntoWhatIsNoFileAndLeavesItThere(@TempDir Path directory) throws Exception {
        answer("alice");
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        CompletableFuture<String> read = CompletableFuture.supplyAsync(() -> read(pipe));

        Run.against(broker, "assign", "--user", "alice", "desktop", "--rdp", pipe.toString());

        assertThat(Files.isRegularFile(pipe)).isFalse();
        assertThat(read.get(10, TimeUnit.SECONDS)).isEqualTo(FILE.replace("%s", "alice"));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void printsTheRoutingTokenAlone() {
        answer("alice");

        Run run = Run.against(broker, "assign", "--user", "alice", "desktop", "--load-balance-info");

        assertThat(run.out()).isEqualTo("AbC_-1\n");
    }

    @Test
    void refusesToPrintTwoThingsInOnePlace() {
        Run run = Run.against(broker, "assign", "--user", "alice", "desktop", "--rdp", "-", "--load-balance-info");

        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(broker.asked()).as("no session is assigned for nothing").isEmpty();
    }

    @Test
    void writesTheTicketAlongWithAnyOtherFormat(@TempDir Path directory) {
        answer("alice");
        Path ticket = directory.resolve("ticket.txt");
        Path file = directory.resolve("desktop.rdp");
        String[] asked = {"assign", "--user", "alice", "desktop", "--ticket-file", ticket.toString()};

        Run rdp = Run.against(broker, with(asked, "--rdp", file.toString()));
        Run token = Run.against(broker, with(asked, "--load-balance-info"));
        Run json = Run.against(broker, with(asked, "-o", "json"));

        assertThat(ticket).hasContent("AbC_-1\n");
        assertThat(file).content(StandardCharsets.US_ASCII).isEqualTo(FILE.replace("%s", "alice"));
        assertThat(token.out()).isEqualTo("AbC_-1\n");
        assertThat(rdp.out() + json.out()).contains("sessions/41").doesNotContain("AbC_-1");
    }

    @Test
    void connectsToTheFirstRoute() {
        answer("alice");

        Run run = Run.against(broker, "assign", "--user", "alice", "desktop");

        assertThat(run.out()).contains("xfreerdp /v:gw:443 ");
    }

    private static String[] with(String[] arguments, String... more) {
        return Stream.concat(Stream.of(arguments), Stream.of(more)).toArray(String[]::new);
    }

    private void answer(String user) {
        broker.answer(
                "AssignSession",
                AssignSessionResponse.newBuilder()
                        .setAssignment(Assignment.newBuilder()
                                .setSession("sessions/41")
                                .setHost("hosts/h1")
                                .setEndpoint("10.0.0.1:3389")
                                .setTicket("AbC_-1")
                                .setLoadBalanceInfo("AbC_-1")
                                .setRdpFile(FILE.replace("%s", user))
                                .addRoutes(Route.newBuilder()
                                        .setKind(Route.Kind.KIND_GATEWAY)
                                        .setEndpoint("gw:443")))
                        .build());
    }
}
