package io.usher.node.rdp.server;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/**
 * A client that has sent its password, until it gets a desktop or a refusal. FreeRDP gives up unless it is activated
 * within 9 seconds, so it can be shown an empty screen, and is then reactivated (1.3.1.3). Thread-safe.
 */
final class WaitingClient {
    /** A licensing message that says that the client needs no licence (2.2.1.12). */
    private static final String NO_LICENCE_NEEDED = "80000000ff031000070000000200000004000000";

    private final PacketStream client;
    private final ClientSettings settings;
    private State state = State.CONNECTING;

    private enum State {
        CONNECTING,
        AT_EMPTY_SCREEN,
        ANSWERED
    }

    WaitingClient(PacketStream client, ClientSettings settings) {
        this.client = client;
        this.settings = settings;
    }

    /** Completes the connection sequence, unless the client already has its answer. */
    synchronized void showEmptyScreen() throws IOException {
        if (state == State.CONNECTING) {
            state = State.AT_EMPTY_SCREEN;
            add(List.of(Mcs.hex(NO_LICENCE_NEEDED), Share.demandActive(settings.width(), settings.height())));
            var _ = skipTo(Share::isConfirmActive);
            add(Share.cooperate(settings.user()));
            var _ = skipTo(Share::isFontList);
            add(Share.grantControl(settings.user()));
            client.flush();
        }
    }

    /** Tells the client why it gets no desktop. After a silent end, it would try the same password again. */
    synchronized void refuse(LogonAnswer.Refusal refusal) throws IOException {
        if (state == State.CONNECTING) {
            add(List.of(Mcs.hex(NO_LICENCE_NEEDED)));
        }
        state = State.ANSWERED;
        add(List.of(Share.errorInfo(refusal.errorInfo())));
        client.send(Mcs.farewell());
    }

    /** Passes on a desktop's Demand Active, and returns the client's answer. Keys typed before it are dropped. */
    synchronized byte[] activate(byte[] demandActive) throws IOException {
        add(List.of(state == State.CONNECTING ? Mcs.hex(NO_LICENCE_NEEDED) : Share.deactivateAll()));
        state = State.ANSWERED;
        client.add(demandActive);
        return skipTo(Share::isConfirmActive);
    }

    private void add(List<ByteBuf> payloads) throws IOException {
        for (ByteBuf payload : payloads) {
            client.add(Mcs.ofServer(Mcs.IO_CHANNEL, payload));
        }
    }

    private byte[] skipTo(Predicate<byte[]> isAnswer) throws IOException {
        client.flush();
        while (true) {
            byte[] packet = client.read();
            if (isAnswer.test(packet)) {
                return packet;
            }
        }
    }
}
