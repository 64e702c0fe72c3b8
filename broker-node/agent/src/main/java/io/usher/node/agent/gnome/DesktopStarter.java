package io.usher.node.agent.gnome;

import com.google.common.util.concurrent.Striped;
import io.usher.node.agent.config.AgentConfig;
import io.usher.node.agent.logon.Accounts.Account;
import io.usher.node.agent.logon.DesktopAccounts;
import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.SessionScripts;
import io.usher.node.agent.session.SessionSourceException;
import io.usher.node.rdp.server.LogonAnswer.Refusal;
import io.usher.node.rdp.server.LogonRequest;
import io.usher.proto.v1.LogonCause;
import io.usher.proto.v1.LogonOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/** Checks a password, and gets a screen of the account's desktop, which it starts if there is none. Thread-safe. */
final class DesktopStarter {
    /** As long as PAM delays a refusal. An account takes no other password meanwhile. */
    private static final Duration REFUSAL_DELAY = Duration.ofSeconds(2);

    /** For PAM, and for GNOME to start in a logon storm. A gateway waits a little longer. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(80);

    private static final BoundedCommand SYSTEMD = new BoundedCommand(Duration.ofSeconds(30), 64 << 10);

    private final GnomeSessionSource source;
    private final DesktopAccounts accounts;
    private final Striped<Lock> locks = Striped.lazyWeakLock(1 << 16);

    /** A screen that is ready for its client. */
    record Started(Screen screen, String secret) {}

    DesktopStarter(GnomeSessionSource source, DesktopAccounts accounts) {
        this.source = source;
        this.accounts = accounts;
    }

    /** Returns empty if another client has taken the desktop meanwhile. */
    Optional<Started> start(Account account, LogonRequest request)
            throws IOException, InterruptedException, LogonFailure {
        CompletableFuture<Void> overdue =
                new CompletableFuture<Void>().completeOnTimeout(null, TIME_LIMIT.toSeconds(), TimeUnit.SECONDS);
        Lock lock = locks.get(account.uid());
        Optional<GnomeDesktop> existing;
        Started started;
        lock.lockInterruptibly();
        try {
            existing = source.desktops().stream()
                    .filter(desktop -> desktop.uid() == account.uid())
                    .findFirst();
            started = request(existing, account, request, overdue);
        } finally {
            lock.unlock();
        }
        if (started.screen().awaitSign() && overdue.cancel(false)) {
            return Optional.of(started);
        }
        if (source.detach(started.screen())) {
            throw LogonFailure.noDesktop("GNOME or gnome-remote-desktop did not start", existing.isEmpty());
        }
        return Optional.empty();
    }

    private Started request(
            Optional<GnomeDesktop> existing, Account account, LogonRequest request, CompletableFuture<Void> overdue)
            throws IOException, InterruptedException, LogonFailure {
        // Two names may have one id, and with it one desktop.
        if (existing.isPresent()
                && !(existing.get().user().value().equals(account.name())
                        && accounts.accepts(account, request.password()))) {
            throw wrongPassword();
        }
        Screen screen = new Screen(existing.isPresent() ? existing.get().folder() : startLeader(account));
        var _ = overdue.thenRun(screen::close);
        // Before the request, or the earlier screen would seem to have failed.
        source.attach(screen);
        try {
            return new Started(
                    screen,
                    secret(screen.request(request.keyboardLayout(), existing.isEmpty() ? request.password() : "")));
        } catch (IOException | LogonFailure | InterruptedException e) {
            source.detach(screen);
            throw e;
        }
    }

    private static String secret(String answer) throws InterruptedException, LogonFailure {
        return switch (answer) {
            case "denied" -> throw wrongPassword();
            case "failed" -> throw LogonFailure.noDesktop("PAM opened no session", true);
            case "other-desktop" ->
                throw new LogonFailure(
                        "the user has another desktop on this host, and GNOME allows only one",
                        Refusal.NO_DESKTOP,
                        LogonOutcome.LOGON_OUTCOME_NO_DESKTOP,
                        LogonCause.LOGON_CAUSE_OTHER_DESKTOP);
            default -> answer;
        };
    }

    private static LogonFailure wrongPassword() throws InterruptedException {
        Thread.sleep(REFUSAL_DELAY);
        return LogonFailure.denied("PAM refused the password or the account", Refusal.DENIED);
    }

    /** As a unit of its own, it outlives the agent, and is free of the agent's restrictions. */
    private static Path startLeader(Account account) throws LogonFailure {
        Path folder = GnomeFiles.DESKTOPS.resolve("gnome-" + UUID.randomUUID());
        try {
            var _ = SYSTEMD.run(List.of(
                    "systemd-run",
                    "--collect",
                    "--unit=" + GnomeDesktop.unit(String.valueOf(folder.getFileName())),
                    "--description=GNOME desktop of user " + account.uid(),
                    "--expand-environment=no",
                    "--service-type=notify",
                    "--property=RuntimeDirectory=" + Path.of("/run").relativize(folder),
                    "--property=RuntimeDirectoryMode=0711",
                    "--property=SyslogIdentifier=usher-desktop",
                    "--property=TimeoutStopSec=30",
                    "/usr/bin/python3",
                    "-ISBXutf8",
                    SessionScripts.installed("gnome/leader").toString(),
                    AgentConfig.Source.Gnome.PAM_SERVICE,
                    account.name()));
            return folder;
        } catch (SessionSourceException e) {
            throw LogonFailure.noDesktop(String.valueOf(e.getMessage()), true);
        }
    }
}
