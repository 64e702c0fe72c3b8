package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import com.google.rpc.BadRequest;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.usher.node.cli.schema.Changes;
import io.usher.proto.v1.ChangeSettingsRequest;
import io.usher.proto.v1.ChangeSettingsRequest.Change;
import io.usher.proto.v1.SettingsServiceGrpc;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Changes the settings of a sample broker over the API, without the command line. */
final class SiteChanges implements AutoCloseable {

    private static final Set<Status.Code> REFUSALS = Set.of(
            Status.Code.INVALID_ARGUMENT,
            Status.Code.FAILED_PRECONDITION,
            Status.Code.NOT_FOUND,
            Status.Code.ALREADY_EXISTS);

    private final ManagedChannel channel;

    SiteChanges(SampleBroker broker) {
        this.channel = Grpc.newChannelBuilder(broker.address(), InsecureChannelCredentials.create())
                .build();
    }

    ManagedChannel channel() {
        return channel;
    }

    /** Returns the update of some fields of an object. */
    static Change update(Message object, List<String> fields) {
        return Changes.update(object, FieldMask.newBuilder().addAllPaths(fields).build());
    }

    /** Returns why the API refuses a change, if it does. */
    Optional<String> refusal(Change change, boolean isDryRun) {
        try {
            SettingsServiceGrpc.newBlockingStub(channel)
                    .changeSettings(ChangeSettingsRequest.newBuilder()
                            .addChanges(change)
                            .setValidateOnly(isDryRun)
                            .setConfirm(true)
                            .build());
            return Optional.empty();
        } catch (StatusRuntimeException e) {
            assertThat(e.getStatus().getCode()).as("%s for %s", e, change).isIn(REFUSALS);
            return Optional.of(e.getMessage() + violations(e));
        }
    }

    private static String violations(StatusRuntimeException refusal) {
        return Objects.requireNonNull(StatusProto.fromThrowable(refusal)).getDetailsList().stream()
                .filter(detail -> detail.is(BadRequest.class))
                .map(detail -> "\n" + detail.getValue().toStringUtf8())
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
