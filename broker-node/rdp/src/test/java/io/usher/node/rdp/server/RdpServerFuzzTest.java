package io.usher.node.rdp.server;

import static io.usher.node.rdp.server.ClientPackets.CONFIRM_ACTIVE;
import static io.usher.node.rdp.server.ClientPackets.DEMAND_ACTIVE;
import static io.usher.node.rdp.server.ClientPackets.FONT_LIST;
import static io.usher.node.rdp.server.ClientPackets.HELPER;
import static io.usher.node.rdp.server.ClientPackets.KEY;
import static io.usher.node.rdp.server.ClientPackets.chunk;
import static io.usher.node.rdp.server.ClientPackets.join;
import static io.usher.node.rdp.server.ClientPackets.logon;
import static io.usher.node.rdp.server.ClientPackets.monitorLayout;
import static io.usher.node.rdp.server.ClientPackets.ping;
import static io.usher.node.rdp.server.ClientPackets.stream;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.testing.FuzzTarget;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.List;
import java.util.Optional;

/** What the RDP server of a GNOME host reads: a logon, and then packets that may come from either side. */
class RdpServerFuzzTest extends FuzzTarget implements Relay.Listener {

    @Override
    protected List<byte[]> seeds() {
        byte[] activation = join(CONFIRM_ACTIVE, FONT_LIST, KEY, CONFIRM_ACTIVE);
        byte[] work = join(KEY, chunk(HELPER, Mcs.hex("2a")), monitorLayout(2), monitorLayout(1));
        return List.of(join(logon("alice", "secret"), activation, work), join(logon("", ""), activation, ping(), KEY));
    }

    @Override
    protected boolean accepts(byte[] input) throws IOException, InterruptedException {
        PacketStream client = stream(input, OutputStream.nullOutputStream());
        PacketStream desktop = stream(input, OutputStream.nullOutputStream());
        ClientSettings settings;
        try {
            settings = ClientLogon.read(client, 1).settings();
        } catch (ProtocolException | EOFException e) {
            return false;
        }
        byte[] passed = settings.forDesktop();
        assertThat(stream(passed, OutputStream.nullOutputStream()).read()).isEqualTo(passed);
        Relay relay = new Relay(settings, client, desktop);
        Optional<HelperChannel> helper = Optional.of(new HelperChannel(HELPER));
        WaitingClient waiting = new WaitingClient(client, settings);
        boolean isInputGood = endsWell(() -> {
            waiting.showEmptyScreen();
            desktop.send(waiting.activate(DEMAND_ACTIVE));
            relay.passInput(helper, this);
        });
        return endsWell(relay::passOutput) && isInputGood;
    }

    private interface Direction {
        void pass() throws IOException, InterruptedException;
    }

    /** Catches what {@link ConnectionScope} takes for bad data. */
    private static boolean endsWell(Direction direction) throws IOException, InterruptedException {
        try {
            direction.pass();
            return true;
        } catch (EOFException e) {
            return true;
        } catch (ProtocolException | IndexOutOfBoundsException e) {
            return false;
        }
    }

    @Override
    public void input() {}

    @Override
    public void channelsOpened() {}
}
