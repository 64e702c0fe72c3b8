package io.usher.node.rdp.server;

import java.io.IOException;
import java.net.ProtocolException;

/** The server's side of the connection sequence (1.3.1.1), from the end of TLS to the client's password. */
record ClientLogon(ClientSettings settings, ClientInfo info) {
    /** More than the requests of a client that joins every channel. */
    private static final int MAX_REQUESTS = 64;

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
}
