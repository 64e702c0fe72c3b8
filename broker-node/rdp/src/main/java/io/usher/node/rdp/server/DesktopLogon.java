package io.usher.node.rdp.server;

import io.usher.node.nla.CredSsp;
import io.usher.node.nla.HostHandshake;
import io.usher.node.nla.NlaClient;
import io.usher.node.nla.NlaException;
import io.usher.node.nla.WindowsAccount;
import io.usher.node.nla.WindowsDomain;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.security.PublicKey;
import javax.net.ssl.SSLSocket;

/** Brings a connection to gnome-remote-desktop to the point that a client has reached with {@link ClientLogon}. */
final class DesktopLogon {
    /** As in the script that starts it. */
    private static final WindowsAccount ACCOUNT = new WindowsAccount("", "usher");

    private static final NlaClient NLA = new NlaClient(WindowsDomain.NONE);

    private DesktopLogon() {}

    /** Takes any certificate: the socket's folder belongs to root, and says whose desktop it is. */
    static PacketStream authenticate(Socket socket, String secret) throws IOException, NlaException {
        var _ = HostHandshake.negotiate(socket);
        SSLSocket tls = HostHandshake.startTls(socket, "localhost");
        PublicKey key = tls.getSession().getPeerCertificates()[0].getPublicKey();
        CredSsp exchange = NLA.prepare(ACCOUNT, secret, "", key);
        HostHandshake.authenticate(tls, exchange);
        exchange.credentials(ACCOUNT, secret).writeTo(tls.getOutputStream());
        return new PacketStream(tls.getInputStream(), tls.getOutputStream());
    }

    /** Returns the desktop's Demand Active. What precedes it is not for a client that may already be active. */
    static byte[] repeat(ClientLogon logon, PacketStream desktop) throws IOException {
        int user = logon.settings().user();
        desktop.send(logon.settings().forDesktop());
        var _ = desktop.read();
        desktop.add(Mcs.erectDomain());
        desktop.send(Mcs.attachUser());
        if (Mcs.attachedUser(desktop.read()) != user) {
            throw new ProtocolException("gnome-remote-desktop numbers its channels in an unknown way");
        }
        for (int channel = Mcs.IO_CHANNEL; channel <= user; channel++) {
            desktop.send(Mcs.join(user, channel));
            var _ = desktop.read();
        }
        desktop.send(Mcs.ofClient(user, Mcs.IO_CHANNEL, logon.info().anonymous()));
        while (true) {
            byte[] packet = desktop.read();
            if (!NetworkDetection.take(packet, logon.settings(), desktop) && Share.isDemandActive(packet)) {
                return packet;
            }
        }
    }
}
