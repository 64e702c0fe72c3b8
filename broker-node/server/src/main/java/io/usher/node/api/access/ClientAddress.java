package io.usher.node.api.access;

import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.usher.node.api.caller.Caller;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/** Returns the network address of a caller, for clients that do not report their own. */
public final class ClientAddress {

    private ClientAddress() {}

    /**
     * Returns the network address of the caller of the present call, without a port; empty where the connection shows
     * none.
     */
    public static String current() {
        return Caller.current().address();
    }

    /** Returns the address that the connection of a call shows. */
    static String of(ServerCall<?, ?> call) {
        SocketAddress remote = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        return remote instanceof InetSocketAddress internet && internet.getAddress() != null
                ? internet.getAddress().getHostAddress()
                : "";
    }
}
