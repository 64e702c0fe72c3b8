package io.usher.node.agent.session;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Verifies who is at the other end of a connection to the RDP server, before anything is sent. May block. */
@FunctionalInterface
public interface ServerVerifier {
    /** For a server whose account is not known. */
    ServerVerifier NONE = connection -> {};

    /** Throws if it is not the real server, or that cannot be found out */
    void verify(HostConnection connection) throws IOException;

    default void verify(Socket socket) throws IOException {
        verify(new HostConnection((InetSocketAddress) socket.getLocalSocketAddress(), (InetSocketAddress)
                socket.getRemoteSocketAddress()));
    }

    /** A user listens in place of the server. */
    final class ImpostorException extends IOException {
        private static final long serialVersionUID = 1L;

        public ImpostorException(int port, long uid) {
            super("port " + port + " belongs to the user with uid " + uid + ", not to xrdp");
        }
    }
}
