package io.usher.node.cli.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.ClientCalls;
import io.usher.node.wire.HealthNames;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.BrokerStatus;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.GetBrokerStatusRequest;

/**
 * Ensures that a dry run changes nothing. Brokers of release 0.1.0, which may still run during an upgrade, ignore
 * validate_only except in RemoveBroker.
 */
final class DryRunCheck implements ClientInterceptor {

    /** The first feature level at which every call honours validate_only. */
    private static final int FEATURE_LEVEL = 2;

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        require(next, options, method);
        return next.newCall(method, options);
    }

    /** Throws a status when the broker would carry the change out. */
    private static void require(Channel channel, CallOptions options, MethodDescriptor<?, ?> method) {
        if (method.getFullMethodName()
                .equals(BrokerServiceGrpc.getRemoveBrokerMethod().getFullMethodName())) {
            return;
        }
        try {
            BrokerStatus status = ClientCalls.blockingUnaryCall(
                            channel,
                            ClusterServiceGrpc.getGetBrokerStatusMethod(),
                            options,
                            GetBrokerStatusRequest.getDefaultInstance())
                    .getStatus();
            if (status.getHighestFeatureLevel() < FEATURE_LEVEL) {
                throw unknownTo("version " + status.getVersion());
            }
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.PERMISSION_DENIED) {
                throw e;
            }
            requireName(channel, options);
        }
    }

    /** For clients and gateways, which may change something without being allowed to read the version of a broker. */
    private static void requireName(Channel channel, CallOptions options) {
        try {
            ClientCalls.blockingUnaryCall(
                    channel,
                    HealthGrpc.getCheckMethod(),
                    options,
                    HealthCheckRequest.newBuilder()
                            .setService(HealthNames.VALIDATE_ONLY)
                            .build());
        } catch (StatusRuntimeException e) {
            throw e.getStatus().getCode() == Status.Code.NOT_FOUND ? unknownTo("its version") : e;
        }
    }

    private static StatusRuntimeException unknownTo(String version) {
        return Status.UNIMPLEMENTED
                .withDescription(version + " does not support a dry run of this command")
                .asRuntimeException();
    }
}
