package io.usher.node.agent.logon;

import com.google.common.io.Resources;
import io.usher.node.process.ChildProcess;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks Linux-PAM: authentication, account management and the change of an expired password. Each transaction has a
 * process of its own, because a module that crashed in the agent would cut all connections of the host. Thread-safe.
 */
final class Pam implements Passwords {

    static final Path PYTHON = Path.of("/usr/bin/python3");

    private static final Logger LOG = LoggerFactory.getLogger(Pam.class);

    /** Longer than brokers wait, so that users are told of a timeout and not of a wrong password. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);

    private static final int SUCCESS = 0;
    private static final int NEW_PASSWORD_REQUIRED = 12;

    /** PAM_PERM_DENIED, PAM_AUTH_ERR, PAM_USER_UNKNOWN, PAM_ACCT_EXPIRED and PAM_AUTHTOK_EXPIRED. */
    private static final Set<Integer> DENIALS = Set.of(6, 7, 10, 13, 27);

    private static final Pattern RESULT = Pattern.compile("(\\d{1,3}) (.+)");
    private static final int MAX_RESULT_BYTES = 4_096;

    private final String service;
    private final Optional<Path> folder;
    private final Duration timeLimit;

    /** @param text the name of the account after a success, otherwise PAM's description of the status */
    private record Result(int status, String text) {}

    Pam(String service) {
        this(service, Optional.empty(), TIME_LIMIT);
    }

    /** @param folder has the rules of the service; empty for the system's */
    Pam(String service, Optional<Path> folder, Duration timeLimit) {
        this.service = service;
        this.folder = folder;
        this.timeLimit = timeLimit;
    }

    /** Whether a service has rules of its own. PAM would use those of "other" instead. */
    static boolean isConfigured(String service) {
        return Stream.of("/etc/pam.d", "/usr/lib/pam.d").anyMatch(folder -> Files.exists(Path.of(folder, service)));
    }

    /** A module that fails refuses: it has seen the password, so the attempt has to count. */
    @Override
    public Verdict check(String account, String password, String newPassword) throws IOException {
        // To the helper, no password means that none is needed.
        Optional<Result> found = password.isEmpty() ? Optional.empty() : ask(account, password, newPassword);
        if (found.isEmpty()) {
            return new Refused();
        }
        Result result = found.get();
        if (result.status() == SUCCESS) {
            return new Accepted(result.text());
        }
        LOG.info("PAM refused account={} for a portal: {}", account, result.text());
        return result.status() == NEW_PASSWORD_REQUIRED
                ? new Expired(newPassword.isEmpty() ? "" : result.text())
                : new Refused();
    }

    @Override
    public boolean denies(String account) throws IOException {
        Result result = ask(account, "", "").orElseThrow(() -> new IOException("PAM gave no answer"));
        if (result.status() == SUCCESS || result.status() == NEW_PASSWORD_REQUIRED) {
            return false;
        }
        if (!DENIALS.contains(result.status())) {
            throw new IOException("PAM could not check account " + account + ": " + result.text());
        }
        return true;
    }

    /** Returns empty if the helper crashed or took too long. */
    private Optional<Result> ask(String account, String password, String newPassword) throws IOException {
        String program = Resources.toString(Resources.getResource(Pam.class, "pam_helper.py"), StandardCharsets.UTF_8);
        ProcessBuilder python = new ProcessBuilder(PYTHON.toString(), "-I", "-S", "-c", program)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        try (ChildProcess helper = ChildProcess.start(python)) {
            helper.sendInput(
                    String.join("\0", folder.map(Path::toString).orElse(""), service, account, password, newPassword));
            if (!helper.awaitExit(timeLimit)) {
                LOG.warn(
                        "PAM service {} gave no answer about account={} within {} s",
                        service,
                        account,
                        timeLimit.toSeconds());
                return Optional.empty();
            }
            return result(helper, account);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped waiting for PAM");
        }
    }

    private Optional<Result> result(ChildProcess ended, String account) throws IOException {
        Matcher result = RESULT.matcher(ended.availableOutput(MAX_RESULT_BYTES));
        if (ended.exitStatus() != 0 || !result.matches()) {
            LOG.warn(
                    "PAM service {} crashed with status {} while it checked account={}",
                    service,
                    ended.exitStatus(),
                    account);
            return Optional.empty();
        }
        return Optional.of(new Result(Integer.parseInt(result.group(1)), result.group(2)));
    }
}
