package io.usher.node.gateway.portal.tunnel;

import io.netty.buffer.ByteBuf;

/** The packets of a client, in the order of a tunnel's life, with the fields that the gateway uses. */
sealed interface ClientPacket {

    record Handshake(boolean offersToken) implements ClientPacket {}

    /** The token is empty if the client has sent none */
    record CreateTunnel(String token) implements ClientPacket {
        @Override
        public String toString() {
            return "CreateTunnel";
        }
    }

    record Authorize() implements ClientPacket {}

    /** The host that it names is not read, since the token decides. */
    record CreateChannel() implements ClientPacket {}

    /** The bytes are a view that is valid until the parser gets more input */
    record Data(ByteBuf bytes) implements ClientPacket {}

    record KeepAlive() implements ClientPacket {}

    record CloseChannel() implements ClientPacket {}

    record CloseResponse() implements ClientPacket {}
}
