package io.usher.node.agent.session;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads how many sessions xrdp's session manager accepts at a time, for all X servers together, from its configuration
 * {@code sesman.ini}. A user beyond that limit gets no desktop. The file is read at every observation, so that a change
 * applies within seconds. It also names the log file of the session manager.
 */
final class SesmanLimits {
    private static final Logger LOG = LoggerFactory.getLogger(SesmanLimits.class);

    private static final Path LOGS = Path.of("/var/log");
    private static final int MAXIMUM_SESSIONS = 100_000;
    private static final int FIRST_DISPLAY = 10;
    private static final int LAST_DISPLAY = 63;
    private static final Pattern PLAIN_PATH = Pattern.compile("/[ -~]+");
    private static final Pattern PLAIN_NAME = Pattern.compile("[ -~]+");
    private static final Pattern NUMBER = Pattern.compile("([0-9]{1,9}).*");

    private boolean hasDisplayRange;
    private boolean hasWarned;
    private volatile int latest;
    private volatile Path log = LOGS.resolve("xrdp-sesman.log");

    /** Returns the limit as last read; 0 for none. */
    int latest() {
        return latest;
    }

    /** Returns the log of the session manager, by the configuration as last read. */
    Path log() {
        return log;
    }

    /** Reads the configuration that the running session manager was started with. */
    synchronized void read(XrdpProcesses xrdp, ProcessTable processes) throws IOException {
        hasDisplayRange |= xrdp.hasSessionExecutive(); // Both came with xrdp 0.10.
        Optional<HostProcess> manager =
                xrdp.sessionManager().or(() -> xrdp.sesmanProcesses().stream().findFirst());
        Optional<HostProcess> inFull = manager.isPresent() ? processes.withArguments(manager.get()) : Optional.empty();
        Path file = inFull.flatMap(found -> configuration(found.arguments())).orElse(SesmanFile.DEFAULT);
        try {
            String text = SesmanFile.read(file);
            latest = limit(text, hasDisplayRange);
            log = Optional.ofNullable(SesmanFile.section(text, "Logging").get("logfile"))
                    .filter(name -> PLAIN_NAME.matcher(name).matches())
                    .map(LOGS::resolve)
                    .orElse(log);
            hasWarned = false;
        } catch (IOException e) {
            // The last value stays valid: the session manager does not read the file again by itself either.
            if (!hasWarned) {
                hasWarned = true;
                LOG.warn(
                        "cannot read the session limit of xrdp from {}; using limit={}: {}",
                        file,
                        latest,
                        e.toString());
            }
        }
    }

    private static Optional<Path> configuration(List<String> arguments) {
        for (int i = 1; i < arguments.size() - 1; i++) {
            if (arguments.get(i).equals("-c") || arguments.get(i).equals("--config")) {
                // Bytes of another character set cannot be part of a path that the JVM could open.
                return Optional.of(arguments.get(i + 1))
                        .filter(path -> PLAIN_PATH.matcher(path).matches())
                        .map(Path::of);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the limit that a configuration sets; 0 for none.
     *
     * @param hasDisplayRange whether the session manager has a last display also where the file names none
     */
    static int limit(String text, boolean hasDisplayRange) {
        Map<String, String> settings = SesmanFile.section(text, "Sessions");
        int limit = number(settings, "maxsessions", 0);
        if (hasDisplayRange || settings.containsKey("maxdisplaynumber")) {
            int displays = number(settings, "maxdisplaynumber", LAST_DISPLAY)
                    - number(settings, "x11displayoffset", FIRST_DISPLAY)
                    + 1;
            limit = displays > 0 && (limit == 0 || displays < limit) ? displays : limit;
        }
        return Math.min(limit, MAXIMUM_SESSIONS);
    }

    private static int number(Map<String, String> settings, String key, int absent) {
        if (!settings.containsKey(key)) {
            return absent;
        }
        Matcher number = NUMBER.matcher(settings.get(key));
        return number.matches() ? Integer.parseInt(number.group(1)) : 0;
    }
}
