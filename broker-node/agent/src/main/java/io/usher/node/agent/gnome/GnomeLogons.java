package io.usher.node.agent.gnome;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.io.ByteStreams;
import com.google.common.util.concurrent.Uninterruptibles;
import io.usher.core.model.security.UserName;
import io.usher.node.agent.Agent;
import io.usher.node.agent.logon.Accounts.Account;
import io.usher.node.agent.logon.DesktopAccounts;
import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.process.BootClock;
import io.usher.node.process.DaemonThreads;
import io.usher.node.process.FailureWords;
import io.usher.node.rdp.server.LogonAnswer;
import io.usher.node.rdp.server.LogonAnswer.Refusal;
import io.usher.node.rdp.server.LogonRequest;
import io.usher.node.ticket.Ticket;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the RDP server, which has no privileges, about the logons of its clients. It gets one attempt for each client
 * that the agent has admitted, and only as the user of that client's ticket. Each client has a thread.
 */
public final class GnomeLogons {
    private static final Logger LOG = LoggerFactory.getLogger(GnomeLogons.class);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);
    private static final String RDP_SERVER = "usher-rdp";

    /** RDP's limits, without the zero that separates them on their way to PAM. */
    private static final Pattern NAME = Pattern.compile("\\P{Cc}{1,256}");

    private static final Pattern PASSWORD = Pattern.compile("[^\\x00]{1,256}");

    private final Agent agent;
    private final GnomeSessionSource source;
    private final DesktopAccounts accounts;
    private final DesktopStarter starter;
    private final BootClock clock;
    private final ServerSocketChannel listener;

    /** By token, for longer than the RDP server waits for a password. */
    private final Cache<String, Ticket> expected =
            CacheBuilder.newBuilder().expireAfterWrite(Duration.ofMinutes(5)).build();

    private GnomeLogons(Agent agent, GnomeSessionSource source, DesktopAccounts accounts, BootClock clock)
            throws IOException {
        this.agent = agent;
        this.source = source;
        this.accounts = accounts;
        this.starter = new DesktopStarter(source, accounts);
        this.clock = clock;
        this.listener = listen(GnomeFiles.LOGON_SOCKET);
    }

    /** Listens for the RDP server until this process ends, and has systemd start that with its first client. */
    public static GnomeLogons start(Agent agent, GnomeSessionSource source, DesktopAccounts accounts, BootClock clock)
            throws IOException {
        try {
            var _ = new BoundedCommand(Duration.ofSeconds(30), 64 << 10)
                    .run(List.of("systemctl", "start", RDP_SERVER + ".socket"));
        } catch (SessionSourceException e) {
            throw new IOException("the source gnome needs the package usher-host-gnome: " + e.getMessage(), e);
        }
        GnomeLogons logons = new GnomeLogons(agent, source, accounts, clock);
        DaemonThreads.start("agent-gnome", logons::acceptAll);
        return logons;
    }

    /** The socket gets its name only when it has its permissions. */
    private static ServerSocketChannel listen(Path file) throws IOException {
        Path hidden = Files.createTempDirectory(file.resolveSibling(""), "new").resolve("socket");
        ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        listener.bind(UnixDomainSocketAddress.of(hidden), 1024);
        Files.setPosixFilePermissions(hidden, PosixFilePermissions.fromString("rw-------"));
        Files.setOwner(
                hidden, file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(RDP_SERVER));
        Files.deleteIfExists(file);
        Files.move(hidden, file);
        Files.delete(hidden.resolveSibling(""));
        return listener;
    }

    /** Returns the token by which the RDP server names the client that has come with a ticket. */
    public String expect(Ticket ticket) {
        String token = UUID.randomUUID().toString();
        expected.put(token, ticket);
        return token;
    }

    private void acceptAll() {
        while (true) {
            try {
                SocketChannel client = listener.accept();
                DaemonThreads.start("agent-gnome-client", () -> serve(client));
            } catch (IOException e) {
                LOG.warn("could not accept a logon", e);
                Uninterruptibles.sleepUninterruptibly(PAUSE_AFTER_FAILURE);
            }
        }
    }

    private void serve(SocketChannel client) {
        try (client) {
            LogonRequest request = LogonRequest.read(new DataInputStream(Channels.newInputStream(client)));
            Ticket ticket = expected.asMap().remove(request.token());
            if (ticket != null) {
                serve(client, ticket, request);
            }
        } catch (IOException e) {
            LOG.debug("the connection of a client has ended", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void serve(SocketChannel client, Ticket ticket, LogonRequest request)
            throws IOException, InterruptedException {
        try {
            Optional<DesktopStarter.Started> started = logOn(ticket, request);
            if (started.isPresent()) {
                follow(client, started.get());
            }
        } catch (LogonFailure failure) {
            LOG.warn("refused the logon to session={}: {}", ticket.session(), failure.getMessage());
            if (agent.clients()
                    .refused(ticket, failure.outcome(), failure.logonCause())
                    .toCompletableFuture()
                    .join()) {
                ByteStreams.exhaust(Channels.newInputStream(client));
            } else {
                failure.refusal().write(new DataOutputStream(Channels.newOutputStream(client)));
            }
        }
    }

    private Optional<DesktopStarter.Started> logOn(Ticket ticket, LogonRequest request)
            throws InterruptedException, LogonFailure {
        if (request.password().isEmpty()) {
            throw LogonFailure.denied("the client sent no password, and there is no logon window", Refusal.NO_PASSWORD);
        }
        try {
            return starter.start(owner(ticket, request), request);
        } catch (IOException e) {
            throw LogonFailure.noDesktop(FailureWords.of(e), false);
        }
    }

    /** No name is logged: it may be a password that was typed into the wrong field. */
    private Account owner(Ticket ticket, LogonRequest request) throws IOException, LogonFailure {
        if (!NAME.matcher(request.user()).matches()
                || !PASSWORD.matcher(request.password()).matches()) {
            throw LogonFailure.denied("the name or the password is malformed", Refusal.DENIED);
        }
        return accounts.find(
                        request.user(),
                        agent.clients().names().toCompletableFuture().join())
                .filter(account -> agent.clients()
                        .admitsToDesktop(ticket, new UserName(account.name()))
                        .toCompletableFuture()
                        .join())
                .orElseThrow(() -> LogonFailure.denied(
                        "the client named no account that its ticket admits to a desktop", Refusal.DENIED));
    }

    /** Returns when the client or its screen has ended. */
    private void follow(SocketChannel client, DesktopStarter.Started started) throws IOException {
        Screen screen = started.screen();
        try {
            screen.input(clock.sinceBoot());
            agent.look();
            DaemonThreads.start("agent-gnome-screen", () -> closeAtEnd(screen, client));
            new LogonAnswer.Screen(screen.folder(), started.secret())
                    .write(new DataOutputStream(Channels.newOutputStream(client)));
            for (var input = Channels.newInputStream(client); input.read() >= 0; ) {
                screen.input(clock.sinceBoot());
            }
        } finally {
            source.detach(screen);
            agent.look();
        }
    }

    private static void closeAtEnd(Screen screen, SocketChannel client) {
        try (client) {
            var _ = screen.awaitSign();
        } catch (IOException e) {
            LOG.warn("the connection of a client did not close", e);
        }
    }
}
