package io.usher.node.api.server;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.usher.core.command.Refusal.Detail;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.error.StatusMapping;
import io.usher.proto.v1.AssignmentServiceGrpc;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.StreamAssignmentsRequest;
import io.usher.proto.v1.StreamAssignmentsResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Starts, counts and ends the streams of assignments of one site. Thread-safe. */
final class AssignmentStreams implements BindableService {

    private final Supplier<Optional<ServerMethodDefinition<?, ?>>> assignSession;
    private final Set<AssignmentStream> open = new HashSet<>();
    private boolean stopped;

    /** @param assignSession returns the unary method, behind all its guards */
    AssignmentStreams(Supplier<Optional<ServerMethodDefinition<?, ?>>> assignSession) {
        this.assignSession = assignSession;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return ServerServiceDefinition.builder(AssignmentServiceGrpc.getServiceDescriptor())
                .addMethod(AssignmentServiceGrpc.getStreamAssignmentsMethod(), this::start)
                .build();
    }

    /** Refuses new streams, and ends each open one when its requests in progress are answered. */
    void stop() {
        List<AssignmentStream> all;
        synchronized (this) {
            stopped = true;
            all = List.copyOf(open);
        }
        all.forEach(AssignmentStream::stop);
    }

    private ServerCall.Listener<StreamAssignmentsRequest> start(
            ServerCall<StreamAssignmentsRequest, StreamAssignmentsResponse> call, Metadata headers) {
        try {
            AssignmentStream stream = admit(call, headers);
            stream.begin();
            return stream;
        } catch (ApiException e) {
            StatusMapping.close(call, StatusMapping.toStatus(e));
            return new ServerCall.Listener<>() {};
        }
    }

    private synchronized AssignmentStream admit(ServerCall<?, StreamAssignmentsResponse> call, Metadata headers) {
        ServerMethodDefinition<?, ?> method = assignSession
                .get()
                .filter(found -> !stopped)
                .orElseThrow(() -> ApiException.of(ErrorReason.ERROR_REASON_NOT_READY));
        if (open.size() >= ServerLimits.ASSIGNMENT_STREAMS) {
            throw ApiException.of(
                    ErrorReason.ERROR_REASON_OVERLOADED,
                    new Detail("detail", ServerLimits.ASSIGNMENT_STREAMS + " streams of assignments"));
        }
        AssignmentStream stream = new AssignmentStream(call, headers, method, this::forget);
        open.add(stream);
        return stream;
    }

    private synchronized void forget(AssignmentStream stream) {
        open.remove(stream);
    }
}
