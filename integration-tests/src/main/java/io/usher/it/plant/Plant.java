package io.usher.it.plant;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;

/**
 * The bugs that can be planted. Each changes one method, and a test shows that the checker finds it. Some entries are
 * not bugs, but turn a broker into one of another release.
 */
public enum Plant {
    /** Snapshots omit the answer window: a retry after a restart has a second effect. */
    FORGOTTEN_ANSWERS("io.usher.core.state.Ledger", "image", Spoilers.WithoutAnswers.class),
    /** No answer is remembered: every retry has another effect. */
    REPEATED_RETRIES("io.usher.core.state.Ledger", "answerOf", Spoilers.NothingFound.class),
    /** Seats that no load report covers yet do not count in the choice of a host. */
    IGNORED_IN_FLIGHT("io.usher.core.state.HostSeats", "count", Spoilers.NothingInFlight.class),
    /** Each host gets one session more than it has seats. */
    ONE_SEAT_TOO_MANY("io.usher.core.state.HostSeats", "count", Spoilers.OneSeatTooFew.class),
    /** A ticket that a later assignment replaced still admits a user. */
    UNCHECKED_FENCE("io.usher.core.decide.TicketDecider", "refuseTicket", Spoilers.StaleFenceAccepted.class),
    /** Every read is answered from the broker's own state, even on a broker that has been isolated for long. */
    STALE_READS("io.usher.node.replication.client.LinearizableReads", "read", Spoilers.AnythingGoes.class),
    /** Entries of the log are written, and acknowledged without an fsync. */
    MISSING_FSYNC(
            "org.apache.ratis.server.raftlog.segmented.BufferedWriteChannel",
            "flushBuffer",
            Spoilers.SeemsSynced.class),
    /** A broker that starts reads its term, but not its vote. */
    FORGOTTEN_VOTE("org.apache.ratis.server.impl.ServerState", "initialize", Spoilers.WithoutVote.class),
    /** Not a bug: founds the site at feature level 2, as an early release did. */
    OLD_SITE("io.usher.core.command.FoundSite", "featureLevel", Spoilers.LevelTwo.class),
    /** Not a bug: simulates a release that supports feature levels up to 2. */
    OLD_BROKER("io.usher.core.model.broker.FeatureLevel", "highest", Spoilers.LevelTwo.class),
    /** Not a bug: simulates a next release that supports one more feature level. */
    NEXT_FEATURE_LEVEL("io.usher.core.model.broker.FeatureLevel", "highest", Spoilers.OneLevelMore.class),
    /** Not a bug: simulates a next release in which creating a folder needs a higher feature level. */
    NEXT_FOLDERS("io.usher.core.command.CreateFolder", "needs", Spoilers.FoldersNeedMore.class);

    private final String type;
    private final String method;
    private final Class<?> spoiler;

    Plant(String type, String method, Class<?> spoiler) {
        this.type = type;
        this.method = method;
        this.spoiler = spoiler;
    }

    /** Returns the plant of that name, as {@link #argument()} returns it. */
    static Plant named(String argument) {
        return Arrays.stream(values())
                .filter(plant -> plant.argument().equals(argument))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("expected the name of a bug to plant, one of "
                        + Arrays.toString(values()) + ", found '" + argument + "'"));
    }

    /** Returns the JVM option that plants the bug in a broker. */
    public String jvmOption() {
        return "-javaagent:" + jar() + "=" + argument();
    }

    private static Path jar() {
        Path jar = Path.of(System.getProperty("usher.tools", "target/tools/lib/usher-tools.jar"))
                .toAbsolutePath();
        if (!Files.exists(jar)) {
            throw new IllegalStateException("no bugs to plant: expected the tools of the build at " + jar);
        }
        return jar;
    }

    /** Returns the name for a command line. */
    public String argument() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String type() {
        return type;
    }

    String method() {
        return method;
    }

    Class<?> spoiler() {
        return spoiler;
    }
}
