package io.usher.node.power;

import io.usher.node.config.Address;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Wakes a machine with a magic packet over UDP. The machine's name is its MAC address. */
final class WakeOnLanDriver implements PowerDriver {

    private static final Pattern MAC = Pattern.compile("\\p{XDigit}{2}([:-]\\p{XDigit}{2}){5}");
    private static final String HEADER = "ff".repeat(6);
    private static final int REPETITIONS = 16;
    /** Nothing acknowledges a packet. */
    private static final int COPIES = 3;

    private final Address target;

    /** @param target the broadcast address of the machines' subnet */
    WakeOnLanDriver(Address target) {
        this.target = target;
    }

    @Override
    public boolean canSwitchOff() {
        return false;
    }

    @Override
    public State state(DriverCall call) {
        return State.UNKNOWN;
    }

    @Override
    public void start(DriverCall call) throws DriverException {
        if (!MAC.matcher(call.machine()).matches()) {
            throw new DriverException("wake-on-LAN needs a MAC address as the machine, such as 52:54:00:12:34:56");
        }
        byte[] magic = HexFormat.of()
                .parseHex(HEADER + call.machine().replaceAll("[:-]", "").repeat(REPETITIONS));
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setBroadcast(true);
            InetAddress address = InetAddress.getByName(target.host());
            for (int copy = 0; copy < COPIES; copy++) {
                socket.send(new DatagramPacket(magic, magic.length, address, target.port()));
            }
        } catch (IOException e) {
            throw new DriverException("cannot send to " + target + ": " + e.getMessage());
        }
    }

    @Override
    public void stop(DriverCall call) throws DriverException {
        throw new DriverException("wake-on-LAN cannot stop a machine");
    }

    @Override
    public void reset(DriverCall call) throws DriverException {
        throw new DriverException("wake-on-LAN cannot reset a machine");
    }
}
