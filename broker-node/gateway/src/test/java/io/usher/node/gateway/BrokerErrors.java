package io.usher.node.gateway;

import com.google.protobuf.Any;
import com.google.rpc.ErrorInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;

/** Errors as brokers send them. */
final class BrokerErrors {
    private BrokerErrors() {}

    static StatusRuntimeException overloaded() {
        return error(Status.Code.RESOURCE_EXHAUSTED, "OVERLOADED");
    }

    static StatusRuntimeException error(Status.Code code, String reason) {
        return StatusProto.toStatusRuntimeException(com.google.rpc.Status.newBuilder()
                .setCode(code.value())
                .addDetails(Any.pack(ErrorInfo.newBuilder()
                        .setReason(reason)
                        .setDomain("usher")
                        .build()))
                .build());
    }
}
