package io.usher.node.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.stub.ClientCalls;
import io.usher.core.command.CreateCredential;
import io.usher.core.model.security.CredentialId;
import io.usher.core.model.security.Role;
import io.usher.node.cli.Terminal;
import io.usher.node.web.ConsoleFiles;
import io.usher.proto.v1.Gateway;
import io.usher.proto.v1.GatewayServiceGrpc;
import io.usher.proto.v1.RegisterGatewayRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The command that the console shows does what its button does. One site gets the calls of all forms, another one the
 * commands as a shell splits them, and both end up the same. The forms are filled in by {@code commands.js}.
 */
class ConsoleCommandsTest {

    private static final List<String> TRACES = List.of(
            "export",
            "audit list",
            "action list",
            "session list",
            "queue list",
            "host list",
            "token list",
            "binding list",
            "security get",
            "site config show");

    @TempDir
    private Path folder;

    @Test
    void commandsAndCallsLeaveTheSameSite() throws Exception {
        try (SampleBroker clicked = prepared();
                SampleBroker typed = prepared()) {
            ManagedChannel channel = Grpc.newChannelBuilder(clicked.address(), InsecureChannelCredentials.create())
                    .build();
            try {
                for (JsonNode change : changes(clicked)) {
                    call(channel, change.get("method").asText(), change.get("request"));
                    usher(typed, words(change.get("command").asText()));
                }
            } finally {
                channel.shutdownNow();
            }

            for (String trace : TRACES) {
                assertThat(json(typed, trace)).as(trace).isEqualTo(json(clicked, trace));
            }
        }
    }

    private SampleBroker prepared() throws IOException {
        SampleBroker broker = new SampleBroker();
        usher(
                broker,
                "resource create locked --pool=office --folder=writing --display-name=Locked --default-rule=deny"
                        .concat(" --icon=code --rule=some:allow;group=staff")
                        .split(" "));
        usher(broker, "host add spare --pool=desks --agentless --machine=kvm:spare".split(" "));
        broker.commit(new CreateCredential(
                new CredentialId("siem"), Role.REPORTER, Duration.ofDays(1), "1".repeat(64), "a".repeat(64)));
        Path passphrase = Files.writeString(folder.resolve("passphrase"), "correct horse battery staple");
        usher(broker, "backup", "schedule", "--passphrase-file=" + passphrase);
        registerStoppedGateway(broker);
        return broker;
    }

    private static void registerStoppedGateway(SampleBroker broker) {
        ManagedChannel channel = Grpc.newChannelBuilder(broker.address(), InsecureChannelCredentials.create())
                .build();
        try {
            for (boolean stopping : List.of(false, true)) {
                var _ = GatewayServiceGrpc.newBlockingStub(channel)
                        .registerGateway(RegisterGatewayRequest.newBuilder()
                                .setGateway(Gateway.newBuilder().setName("gateways/old"))
                                .setStopping(stopping)
                                .build());
            }
        } finally {
            channel.shutdownNow();
        }
    }

    private JsonNode changes(SampleBroker broker) throws Exception {
        List<String> site = Stream.of("session list", "resource list", "queue list", "pool list", "site config show")
                .map(list -> json(broker, list))
                .toList();
        Files.writeString(folder.resolve("site.json"), site.toString());
        ConsoleFiles.runBeside("commands.js", folder);
        return new JsonMapper().readTree(folder.resolve("cases.json").toFile());
    }

    @SuppressWarnings("unchecked") // Each method of the API takes and gives a message.
    private static void call(ManagedChannel channel, String name, JsonNode request) throws Exception {
        String[] parts = name.split("/", 2);
        var method = (MethodDescriptor<Message, Message>) Class.forName("io.usher.proto.v1." + parts[0] + "Grpc")
                .getMethod("get" + parts[1] + "Method")
                .invoke(null);
        Message.Builder message = Objects.requireNonNull(
                        ((PrototypeMarshaller<Message>) method.getRequestMarshaller()).getMessagePrototype())
                .newBuilderForType();
        JsonFormat.parser().merge(request.toString(), message);
        // As the dialog does once its box is ticked.
        Optional.ofNullable(message.getDescriptorForType().findFieldByName("confirm"))
                .ifPresent(confirm -> message.setField(confirm, true));
        ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, message.build());
    }

    /** The arguments that a shell would give to usher. */
    private String[] words(String command) throws IOException {
        Path script = Files.writeString(folder.resolve("typed.sh"), "usher() { printf '%s\\0' \"$@\"; }\n" + command);
        Process shell = new ProcessBuilder("sh", script.toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        // The command runs in this process, which cannot change to the folder.
        return new String(shell.getInputStream().readAllBytes(), UTF_8)
                .replace("\0./", "\0" + folder + "/")
                .replace("=./", "=" + folder + "/")
                .split("\0");
    }

    private static String json(SampleBroker broker, String command) {
        return usher(broker, (command + " -o json").split(" "));
    }

    private static String usher(SampleBroker broker, String... arguments) {
        Run run = Run.with(Map.of("USHER_SERVER", broker.address()), new Typist(), arguments);
        assertThat(run.exit()).as("%s: %s", List.of(arguments), run.err()).isZero();
        return run.out();
    }

    /** Enters the secret that the forms were given. */
    private static final class Typist implements Terminal {
        @Override
        public boolean isInteractive() {
            return true;
        }

        @Override
        public boolean confirms(String question) {
            assertThat(question)
                    .as("only the broker's consequences need an answer")
                    .isEqualTo("Make this change?");
            return true;
        }

        @Override
        public Optional<String> asksForSecret(String question) {
            return Optional.of(" correct horse battery ");
        }
    }
}
