package io.usher.node.rdp.server;

import java.io.IOException;
import java.util.Optional;

/** Passes packets between a client and gnome-remote-desktop, except those that the latter has no use for. */
final class Relay {
    private final ClientSettings settings;
    private final PacketStream client;
    private final PacketStream desktop;

    /** Hears about the client. */
    interface Listener {
        /** A key or the pointer has moved. */
        void input() throws IOException;

        /** Called once, when the client first uses a virtual channel, and so can take data on them. */
        void channelsOpened() throws IOException;
    }

    Relay(ClientSettings settings, PacketStream client, PacketStream desktop) {
        this.settings = settings;
        this.client = client;
        this.desktop = desktop;
    }

    /** Runs until the connection ends. */
    void passInput(Optional<HelperChannel> helper, Listener listener) throws IOException, InterruptedException {
        boolean areChannelsOpen = false;
        MonitorCount monitors = new MonitorCount(settings.monitorCount());
        int dynamicChannels = settings.channel("drdynvc").orElse(0);
        while (true) {
            byte[] packet = client.read();
            boolean isData = Mcs.is(Mcs.DATA_OF_CLIENT, packet);
            if (packet[0] != PacketStream.TPKT || Share.isInput(packet)) {
                listener.input();
            } else if (isData && !areChannelsOpen && isVirtual(Mcs.channel(packet))) {
                areChannelsOpen = true;
                listener.channelsOpened();
            }
            if (isData && Mcs.channel(packet) == dynamicChannels && monitors.drops(Mcs.payload(packet))) {
                return;
            }
            if (!isData || helper.isEmpty() || !helper.get().take(packet)) {
                desktop.add(packet);
            }
            if (!client.hasMore()) {
                desktop.flush();
            }
        }
    }

    private boolean isVirtual(int channel) {
        return channel > Mcs.IO_CHANNEL && channel < settings.messageChannel();
    }

    /** Runs until the connection ends. */
    void passOutput() throws IOException {
        while (true) {
            byte[] packet = desktop.read();
            if (settings.detectsNetwork() || !NetworkDetection.take(packet, settings, desktop)) {
                client.add(packet);
            }
            if (!desktop.hasMore()) {
                client.flush();
            }
        }
    }
}
