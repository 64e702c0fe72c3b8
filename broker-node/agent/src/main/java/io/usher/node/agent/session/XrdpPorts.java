package io.usher.node.agent.session;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the kernel who has xrdp's TCP ports. They are not privileged, so while xrdp or its session manager is stopped,
 * any user can listen there for passwords. Immutable.
 */
public final class XrdpPorts implements ServerVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(XrdpPorts.class);

    private final Path proc;
    private final SystemAccounts accounts;
    private final Supplier<List<SocketAddress>> sesman;

    public XrdpPorts() {
        this(Path.of("/proc"), SystemAccounts.ofThisMachine(), SesmanFile::addresses);
    }

    XrdpPorts(Path proc, SystemAccounts accounts, Supplier<List<SocketAddress>> sesman) {
        this.proc = proc;
        this.accounts = accounts;
        this.sesman = sesman;
    }

    @Override
    public void verify(HostConnection connection) throws IOException {
        InetAddress server = connection.host().getAddress();
        if (!server.isLoopbackAddress() && !server.equals(connection.agent().getAddress())) {
            return; // It is on another machine.
        }
        List<TcpSocket> sockets = TcpSocket.read(
                proc,
                socket -> socket.isListening()
                        || (socket.inode() != 0 && socket.connection().equals(connection)));
        List<TcpSocket> accepted =
                sockets.stream().filter(socket -> !socket.isListening()).toList();
        // Until it is accepted, a connection has no owner, and ends with its listener.
        List<TcpSocket> owners = accepted.isEmpty() ? listenersFor(connection.host(), sockets) : accepted;
        if (owners.isEmpty()) {
            throw new IOException("no process has port " + connection.host().getPort());
        }
        Optional<TcpSocket> impostor = ofUser(owners);
        if (impostor.isEmpty()) {
            impostor = inPlaceOfSesman(sockets);
        }
        if (impostor.isPresent()) {
            throw new ImpostorException(
                    impostor.get().local().getPort(), impostor.get().uid());
        }
    }

    /**
     * xrdp 0.9 sends passwords there. Beside a running session manager a listener gets none, and must lock nobody out.
     */
    private Optional<TcpSocket> inPlaceOfSesman(List<TcpSocket> sockets) throws IOException {
        Optional<TcpSocket> listener = ofUser(sesman.get().stream()
                .filter(InetSocketAddress.class::isInstance)
                .flatMap(address -> listenersFor((InetSocketAddress) address, sockets).stream())
                .toList());
        return listener.isPresent()
                        && XrdpProcesses.read(new ProcessTable(proc), accounts)
                                .sessionManager()
                                .isEmpty()
                ? listener
                : Optional.empty();
    }

    /** Returns where the session manager may listen, without the places that a user has taken. */
    public List<SocketAddress> sesmanAddresses() {
        List<SocketAddress> addresses = new ArrayList<>();
        for (SocketAddress address : sesman.get()) {
            try {
                if (!isTaken(address)) {
                    addresses.add(address);
                }
            } catch (IOException e) {
                LOG.debug("xrdp-sesman does not listen at {}: {}", address, e.toString());
            }
        }
        return addresses;
    }

    private boolean isTaken(SocketAddress address) throws IOException {
        if (address instanceof UnixDomainSocketAddress file) {
            return !Files.getAttribute(file.getPath(), "unix:uid", LinkOption.NOFOLLOW_LINKS)
                    .equals(0);
        }
        return ofUser(listenersFor((InetSocketAddress) address, TcpSocket.read(proc, TcpSocket::isListening)))
                .isPresent();
    }

    private Optional<TcpSocket> ofUser(List<TcpSocket> sockets) throws IOException {
        Set<Long> system = accounts.uids();
        return sockets.stream().filter(socket -> !system.contains(socket.uid())).findFirst();
    }

    /** As the kernel chooses: the address itself, then the wildcard of its family, then that of IPv6. */
    private static List<TcpSocket> listenersFor(InetSocketAddress address, List<TcpSocket> sockets) {
        String wildcard = address.getAddress() instanceof Inet4Address ? "0.0.0.0" : "::";
        return Stream.of(
                        address,
                        new InetSocketAddress(wildcard, address.getPort()),
                        new InetSocketAddress("::", address.getPort()))
                .map(bound -> sockets.stream()
                        .filter(socket -> socket.isListening() && socket.local().equals(bound))
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }
}
