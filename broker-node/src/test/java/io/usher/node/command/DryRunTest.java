package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.rpc.Code;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.usher.node.cli.option.ChangeCommand;
import io.usher.node.command.FakeBroker.Asked;
import io.usher.proto.v1.GetAuthorityStatusResponse;
import io.usher.proto.v1.GetBrokerStatusResponse;
import io.usher.proto.v1.GetHostResponse;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.HostIdentity;
import io.usher.proto.v1.HostTrust;
import io.usher.proto.v1.ListFoldersResponse;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Changes that are only tried: what goes out to the broker. */
class DryRunTest {

    private final FakeBroker broker = new FakeBroker();

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void everyChangeThatCanBeTriedHasACommandForItAndIsNeverMeant() {
        broker.answer("GetBrokerStatus", GetBrokerStatusResponse.getDefaultInstance());
        Set<String> methods = methodsWithField();
        methods.forEach(method -> broker.refuse(method, Code.NOT_FOUND, "POOL_NOT_FOUND", "asked"));

        broker.answer("ListFolders", ListFoldersResponse.getDefaultInstance());
        broker.answer("GetAuthorityStatus", GetAuthorityStatusResponse.getDefaultInstance());
        Host.Builder changed = Host.newBuilder()
                .setAgentlessAddress("h:3389")
                .setTrust(HostTrust.newBuilder().setPresented(HostIdentity.getDefaultInstance()));
        broker.answer("GetHost", GetHostResponse.newBuilder().setHost(changed).build());
        CompletenessTest.answerForTheConfiguration(broker);
        Set<String> changes = changes();
        for (String command : CompletenessTest.COMMANDS) {
            if (changes.stream().anyMatch(change -> command.startsWith(change + " "))) {
                String line = command.replace(" --dry-run", "").replace(" --yes", "") + " --dry-run";
                Run.against(broker, line.split(" "));
            }
        }

        List<Asked> tried = broker.asked().stream()
                .filter(asked -> methods.contains(asked.method()))
                .toList();
        assertThat(tried).allMatch(asked ->
                (boolean) asked.request().getField(Objects.requireNonNull(validateOnly(asked.request()))));
        assertThat(Set.copyOf(tried.stream().map(Asked::method).toList())).isEqualTo(methods);
    }

    private static Set<String> changes() {
        return UsageTest.everyCommand().stream()
                .map(CommandLine::getCommandSpec)
                .filter(spec -> spec.userObject() instanceof ChangeCommand)
                .map(spec -> spec.qualifiedName().replaceFirst("^usher ", ""))
                .collect(Collectors.toSet());
    }

    private static Set<String> methodsWithField() {
        return FakeBroker.SERVICES.stream()
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> validateOnly(prototype(method)) != null)
                .map(method -> String.valueOf(method.getBareMethodName()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Message prototype(MethodDescriptor<?, ?> method) {
        return (Message)
                Objects.requireNonNull(((PrototypeMarshaller<?>) method.getRequestMarshaller()).getMessagePrototype());
    }

    private static @Nullable FieldDescriptor validateOnly(Message request) {
        return request.getDescriptorForType().findFieldByName("validate_only");
    }
}
