package io.usher.node.agent.launch;

import io.usher.node.agent.launch.PendingLaunches.Pending;
import io.usher.node.agent.session.XDisplay;
import io.usher.proto.v1.ConnectRequest.FailedLaunch;
import io.usher.proto.v1.ConnectRequest.InventoryEntry;
import io.usher.proto.v1.ConnectRequest.OpenResources;
import io.usher.proto.v1.Launch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delivers launches to the helper of one X server, and reports their results. Not thread-safe. */
final class SessionLaunches {
    private static final Logger LOG = LoggerFactory.getLogger(SessionLaunches.class);
    /** A helper connects after the user's profile has run, which is slow during a logon storm. */
    private static final Duration HELPER_START_TIMEOUT = Duration.ofMinutes(1);
    /** A helper is back within about a second after the agent has restarted. */
    private static final Duration HELPER_RECONNECT_TIMEOUT = Duration.ofSeconds(5);

    private final String key;
    private final Launches.Host host;
    private Optional<HelperConnection> helper = Optional.empty();
    /** Stays when the connection has closed, since its last report says why. */
    private Optional<HelperConnection> latestHelper = Optional.empty();

    private String session = "";
    private Optional<FailedLaunch> failure = Optional.empty();
    private Optional<Duration> locked = Optional.empty();
    private boolean hasOpened;
    private boolean wasReconnected;

    /** @param key the host's name for the session */
    SessionLaunches(String key, Launches.Host host) {
        this.key = key;
        this.host = host;
    }

    /** Sets sessions/{session}, if known, and the connection of the helper, which has reported its state. */
    void connect(String name, Optional<HelperConnection> connection) {
        session = name;
        helper = connection;
        latestHelper = connection.or(() -> latestHelper);
        locked = helper.flatMap(HelperConnection::locked).or(() -> locked);
        state().ifPresent(state -> {
            hasOpened |= !state.starting().isEmpty() || !state.running().isEmpty();
            if (state.failure().isPresent() && !state.failure().equals(failure)) {
                hasOpened = true;
                failure = state.failure();
            }
        });
    }

    /** Hands the helper over, once the X server has gone. */
    void end(SessionEnds ends, Duration now) {
        latestHelper.filter(any -> !session.isEmpty()).ifPresent(last -> ends.ended(session, last, now));
    }

    boolean hasHelper() {
        return helper.isPresent();
    }

    /** Returns when the user last locked the screen, as time since boot, even while the helper is away. */
    Optional<Duration> locked() {
        return locked;
    }

    private Optional<HelperState> state() {
        return helper.flatMap(HelperConnection::state);
    }

    /** Sends the launches to the helper, or fails them if none will connect. */
    void deliver(PendingLaunches pending, XDisplay display, Duration now) {
        if (helper.isPresent()) {
            HelperConnection connection = helper.get();
            state().flatMap(HelperState::handled)
                    .map(pending::removeThrough)
                    .ifPresent(done -> done.forEach(launch -> connection.forget(launch.request())));
            for (Pending launch : pending.due()) {
                connection.sendOnce(launch.request());
                hasOpened |= launch.opens();
                wasReconnected |= !launch.opens();
            }
            return;
        }
        for (Pending launch : pending.due()) {
            boolean isOverdue = now.minus(display.started()).compareTo(HELPER_START_TIMEOUT) > 0
                    && now.minus(launch.admitted()).compareTo(HELPER_RECONNECT_TIMEOUT) > 0;
            if (display.alternateShell().isPresent() && display.started().compareTo(launch.admitted()) >= 0) {
                pending.removeThrough(launch.id());
                checkAlternateShell(launch, display.alternateShell().get());
            } else if (isOverdue) {
                pending.removeThrough(launch.id());
                failWithoutHelper(launch);
            }
        }
    }

    /** xrdp 0.9.21 cannot be told to ignore the program that a client names. The site's own command is harmless. */
    private void checkAlternateShell(Pending launch, String program) {
        if (!program.equals(launch.launch().getCommandLine())) {
            fail(launch, "the RDP client requested its own program (alternate shell), so the session was ended");
            host.reset(key);
        }
    }

    /** Such a session shows the desktop, or the one application that it began with. */
    private void failWithoutHelper(Pending launch) {
        if (launch.launch().getKind() == Launch.Kind.KIND_APPLICATION) {
            fail(launch, "the session does not run the session helper; the user has to log off and on again");
            String name = launch.launch().getDisplayName();
            host.message(key, name, name + " could not be started. Save your work, log off, and open it again.");
        }
    }

    private void fail(Pending launch, String cause) {
        LOG.warn(
                "launch={} of {} failed in session key={}: {}",
                launch.id(),
                launch.launch().getResource(),
                key,
                cause);
        failure = Optional.of(FailedLaunch.newBuilder()
                .setFence(launch.id())
                .setResource(launch.launch().getResource())
                .setError(cause)
                .build());
    }

    /**
     * Tells a helper that has nothing to open what to do. A ticket for a reconnect never starts a desktop: its session
     * has ended in the meantime.
     */
    void finishStart(boolean isDesktopPublished) {
        if (!hasOpened) {
            helper.ifPresent(open -> open.sendOnce(HelperProtocol.noLaunch(isDesktopPublished && !wasReconnected)));
        }
    }

    /**
     * Adds what is known to the session's entry in an inventory. A desktop that was started without a launch has no
     * resource that the helper could name, so it gets no report.
     */
    InventoryEntry describe(InventoryEntry entry, List<Pending> pending) {
        InventoryEntry.Builder described = entry.toBuilder();
        failure.ifPresent(described::setFailedLaunch);
        state().filter(state -> hasOpened).ifPresent(state -> {
            Stream<String> admitted = pending.stream()
                    .filter(Pending::opens)
                    .map(launch -> launch.launch().getResource());
            described.setOpenResources(OpenResources.newBuilder()
                    .addAllRunning(state.running())
                    .addAllStarting(Stream.concat(admitted, state.starting().stream())
                            .filter(resource -> !state.running().contains(resource))
                            .distinct()
                            .limit(HelperProtocol.MAX_RESOURCES)
                            .toList()));
        });
        return described.build();
    }
}
