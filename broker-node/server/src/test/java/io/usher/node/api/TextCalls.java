package io.usher.node.api;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.stub.ClientCalls;
import io.usher.proto.v1.ResponseHeader;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Makes any unary call of the API by its own name, with a request in the text format. */
record TextCalls(Channel channel) {

    static final Map<String, MethodDescriptor<Message, Message>> METHODS = methods();

    Message ask(String name, String request) {
        MethodDescriptor<Message, Message> method = Objects.requireNonNull(METHODS.get(name), name);
        Message.Builder message = prototype(method).newBuilderForType();
        try {
            TextFormat.merge(request, message);
        } catch (TextFormat.ParseException e) {
            throw new AssertionError(name + " takes no " + request, e);
        }
        return ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, message.build());
    }

    static ResponseHeader header(Message response) {
        return (ResponseHeader)
                response.getField(response.getDescriptorForType().findFieldByName("header"));
    }

    static Message prototype(MethodDescriptor<Message, Message> method) {
        return Objects.requireNonNull(
                ((PrototypeMarshaller<Message>) method.getRequestMarshaller()).getMessagePrototype());
    }

    /** Every call of the API by its own name. */
    @SuppressWarnings("unchecked") // All messages of the API are messages.
    private static Map<String, MethodDescriptor<Message, Message>> methods() {
        Map<String, MethodDescriptor<Message, Message>> methods = new TreeMap<>();
        try {
            CompletenessTest.services().stream()
                    .filter(service -> service.getName().startsWith("usher.v1."))
                    .flatMap(service -> service.getMethods().stream())
                    .forEach(method -> methods.put(
                            String.valueOf(method.getBareMethodName()), (MethodDescriptor<Message, Message>) method));
        } catch (ReflectiveOperationException | IOException e) {
            throw new AssertionError(e);
        }
        return methods;
    }
}
