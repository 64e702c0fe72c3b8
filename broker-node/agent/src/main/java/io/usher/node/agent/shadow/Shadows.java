package io.usher.node.agent.shadow;

import io.usher.core.model.host.ObservedState;
import io.usher.node.agent.session.ObservedSession;
import io.usher.node.agent.session.SessionScripts;
import io.usher.node.process.BootClock;
import io.usher.node.rdp.Admission;
import io.usher.node.rdp.Reason;
import io.usher.proto.v1.ConnectRequest.Answer;
import io.usher.proto.v1.ConnectRequest.Answer.Outcome;
import io.usher.proto.v1.ShadowQuestion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The shadows of one host: at most one for each desktop, and only while its user is connected. Thread-safe. */
public final class Shadows {

    /** Including those that have ended and are kept for repeated questions. */
    static final int MAX = 64;

    static final int MAX_PER_HELPER = 16;

    private final Function<ObservedSession, List<String>> program;
    private final BootClock clock;
    private final List<Shadow> shadows = new ArrayList<>();

    /** @param program returns the command that runs {@code share-screen} on a desktop */
    public Shadows(Function<ObservedSession, List<String>> program, BootClock clock) {
        this.program = program;
        this.clock = clock;
    }

    /** Returns the shadows of the xrdp host that this process runs on. */
    public static Shadows ofThisMachine(BootClock clock) {
        String script = SessionScripts.installed("share-screen").toString();
        return new Shadows(
                desktop -> {
                    String display =
                            "DISPLAY=:" + desktop.display().orElseThrow().number();
                    return List.of("runuser", "-u", desktop.user().value(), "--", "env", display, script);
                },
                clock);
    }

    /**
     * Asks the user, unless this question has been asked before, and answers within a few seconds. Does not block.
     *
     * @param desktop the one of the question's session, if the host has it
     */
    public synchronized CompletionStage<Answer> answer(ShadowQuestion question, Optional<ObservedSession> desktop) {
        Duration now = clock.sinceBoot();
        for (Shadow shadow : shadows) {
            if (shadow.question().equals(question)) {
                return shadow.poll(now);
            }
        }
        if (desktop.filter(Shadows::isConnected).isEmpty()) {
            return impossible("its user is not connected, and so cannot agree");
        }
        if (shadows.stream().anyMatch(other -> other.isOf(desktop.get()) && !other.hasEnded())) {
            return impossible("its user is being asked or helped already; try again when that has ended");
        }
        long own = shadows.stream()
                .filter(other -> other.question().getHelper().equals(question.getHelper()))
                .count();
        if (shadows.size() >= MAX || own >= MAX_PER_HELPER) {
            return impossible("its host has had too many requests; try again in a minute");
        }
        Shadow shadow = new Shadow(question, desktop.get(), clock);
        shadows.add(shadow);
        shadow.start(program.apply(desktop.get()));
        return shadow.poll(now);
    }

    /** Decides about a client of the RDP listener; empty if its token is not meant for a shadow. */
    public synchronized Optional<Admission> admit(String token) {
        if (!token.startsWith(Shadow.TICKET_PREFIX)) {
            return Optional.empty();
        }
        return shadows.stream()
                .flatMap(shadow -> shadow.admit(token, clock.sinceBoot()).stream())
                .findFirst()
                .or(() -> Optional.of(new Admission.Refused(new Reason.Other("bad_shadow_ticket"))));
    }

    /** Ends the shadows that nobody waits for, and those whose user has left and so cannot see the notice. */
    public synchronized void observed(List<ObservedSession> desktops) {
        Duration now = clock.sinceBoot();
        for (Shadow shadow : shadows) {
            Optional<ObservedSession> desktop =
                    desktops.stream().filter(shadow::isOf).findFirst();
            if (shadow.isAbandoned(now) || desktop.isEmpty() || shadow.hasUserLeft(isConnected(desktop.get()), now)) {
                shadow.stop();
            }
        }
        shadows.removeIf(shadow -> shadow.canBeForgotten(now));
    }

    private static boolean isConnected(ObservedSession desktop) {
        return desktop.state() != ObservedState.DISCONNECTED;
    }

    private static CompletionStage<Answer> impossible(String why) {
        return CompletableFuture.completedFuture(failure(why));
    }

    static Answer failure(String why) {
        return Answer.newBuilder()
                .setOutcome(Outcome.OUTCOME_IMPOSSIBLE)
                .setFailure(why)
                .build();
    }
}
