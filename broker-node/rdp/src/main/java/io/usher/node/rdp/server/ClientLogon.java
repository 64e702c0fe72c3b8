package io.usher.node.rdp.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.ProtocolException;

/** The server's side of the connection sequence (1.3.1.1), from the end of TLS to the client's password. */
record ClientLogon(ClientSettings settings, ClientInfo info) {
    /** More than the requests of a client that joins every channel. */
    private static final int MAX_REQUESTS = 64;

    /** A licensing message that says that the client needs no licence (2.2.1.12). */
    private static final String NO_LICENCE_NEEDED = "80000000ff031000070000000200000004000000";

    /** The headers of a Set Error Info PDU (2.2.5.1). */
    private static final String ERROR_INFO = "16001700ea03ea030100000108002f000000";

    /** @param offered the security protocols of the client's first packet */
    static ClientLogon read(PacketStream client, int offered) throws IOException {
        try {
            ClientSettings settings = ClientSettings.parse(client.read());
            client.send(settings.response(offered));
            return new ClientLogon(settings, ClientInfo.parse(answerUntilData(client, settings.user())));
        } catch (IndexOutOfBoundsException e) {
            throw (IOException) new ProtocolException("expected a packet that matches its lengths").initCause(e);
        }
    }

    private static byte[] answerUntilData(PacketStream client, int user) throws IOException {
        for (int count = 0; count < MAX_REQUESTS; count++) {
            byte[] packet = client.read();
            if (Mcs.is(Mcs.DATA_OF_CLIENT, packet)) {
                return packet;
            }
            if (Mcs.is(Mcs.ATTACH_USER, packet)) {
                client.send(Mcs.userAttached(user));
            } else if (Mcs.is(Mcs.JOIN_CHANNEL, packet)) {
                client.send(Mcs.joined(user, Mcs.channel(packet)));
            } else if (!Mcs.is(Mcs.ERECT_DOMAIN, packet)) {
                break;
            }
        }
        throw new ProtocolException("expected a client that joins its channels and then logs on");
    }

    /** Tells the client why it gets no desktop. After a silent end, it would try the same password again. */
    static void refuse(PacketStream client, LogonAnswer.Refusal refusal) throws IOException {
        ByteBuf error = Unpooled.buffer().writeBytes(Mcs.hex(ERROR_INFO)).writeIntLE(refusal.errorInfo());
        client.add(Mcs.ofServer(Mcs.IO_CHANNEL, Mcs.hex(NO_LICENCE_NEEDED)));
        client.add(Mcs.ofServer(Mcs.IO_CHANNEL, error));
        client.send(Mcs.farewell());
    }
}
