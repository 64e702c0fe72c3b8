package io.usher.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer;
import io.usher.core.command.Command;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.event.BrokerChange;
import io.usher.core.event.Event;
import io.usher.core.event.HostChange;
import io.usher.core.event.SessionChange;
import io.usher.core.history.HistoryGenerator;
import io.usher.core.history.OutdatedClones;
import io.usher.core.model.broker.LeadCause;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.decision.LimitKind;
import io.usher.core.model.decision.Verdict;
import io.usher.core.model.host.ActionKind;
import io.usher.core.model.host.ActionState;
import io.usher.core.model.host.HostState;
import io.usher.core.model.host.LogonControl;
import io.usher.core.model.notification.DeliveryState;
import io.usher.core.model.notification.NotificationMeasure;
import io.usher.core.model.pool.BalancingMethod;
import io.usher.core.model.pool.DedicationMode;
import io.usher.core.model.pool.ScalingDirection;
import io.usher.core.model.resource.CriterionKind;
import io.usher.core.model.resource.FilterEffect;
import io.usher.core.model.resource.ResourceKind;
import io.usher.core.model.resource.ResourceState;
import io.usher.core.model.resource.RouteKind;
import io.usher.core.model.schedule.ScheduleAction;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.Role;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.session.EndReason;
import io.usher.core.model.session.LaunchIntent;
import io.usher.core.model.session.LaunchOrder;
import io.usher.core.model.session.OverLimitPolicy;
import io.usher.core.model.session.ReconnectMatch;
import io.usher.core.model.session.SessionState;
import io.usher.core.transcript.Contents;
import io.usher.core.transcript.Narrator;
import io.usher.core.transcript.Step;
import io.usher.core.transcript.Transcript;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Nothing can be added to the core without a story about it: a command, a reason, an event, a constant. */
class CompletenessTest {

    private static final Seen STORIES = new Seen();
    private static final Seen HISTORIES = new Seen();

    @BeforeAll
    static void hearEverything() {
        Transcript.all().forEach(story -> new Narrator(broker -> broker, STORIES::hear).tell(story));
        // Enough to meet what is rare.
        LongStream.rangeClosed(1, 200).forEach(seed -> invent(new HistoryGenerator(seed)));
        invent(OutdatedClones.generator(10));
    }

    private static void invent(HistoryGenerator generator) {
        Broker broker = Broker.empty();
        for (int i = 0; i < 400; i++) {
            Step step = generator.next(broker.view());
            HISTORIES.hear(step, step.applyTo(broker));
        }
    }

    /** What was heard of the outcomes of many steps. */
    private static final class Seen {

        private final SortedSet<String> decided = new TreeSet<>();
        private final SortedMap<String, SortedSet<RefusalReason>> refused = new TreeMap<>();
        private final Contents contents = new Contents();

        void hear(Step step, Outcome outcome) {
            String command = step.command().getClass().getSimpleName();
            if (outcome.reply() instanceof Refusal refusal) {
                refused.computeIfAbsent(command, name -> new TreeSet<>()).add(refusal.reason());
            } else {
                decided.add(command);
            }
            contents.add(outcome);
        }
    }

    @Test
    void everyCommandIsCarriedOutInATranscript() {
        assertThat(STORIES.decided).containsExactlyInAnyOrderElementsOf(commands());
    }

    @Test
    void everyCommandHasALineInTheTableOfRefusals() {
        assertThat(RefusalTable.read().lines().keySet()).containsExactlyInAnyOrderElementsOf(commands());
    }

    @Test
    void everyCommandIsRefusedInATranscriptForEachOfItsReasons() {
        RefusalTable.read().lines().forEach((command, reasons) -> {
            List<RefusalReason> inTranscripts = reasons.stream()
                    .filter(reason -> !reason.isTooLarge())
                    .map(RefusalTable.Reason::reason)
                    .toList();
            assertThat(STORIES.refused.getOrDefault(command, new TreeSet<>()))
                    .as("refusals of %s in transcripts", command)
                    .containsAll(inTranscripts);
        });
    }

    @Test
    void nothingIsRefusedForAReasonThatTheTableDoesNotName() {
        Stream.of(STORIES, HISTORIES)
                .forEach(seen -> seen.refused.forEach(
                        (command, reasons) -> assertThat(RefusalTable.read().reasonsOf(command))
                                .as("reasons of %s in the table", command)
                                .containsAll(reasons)));
    }

    @Test
    void everyReasonIsToldInATranscript() {
        assertContains(STORIES, RefusalReason.class);
    }

    @Test
    void everyEventAndEveryAnswerIsToldInATranscript() {
        assertThat(STORIES.contents.records()).containsAll(recordsOf(Event.class));
        assertThat(STORIES.contents.records()).contains(Answer.class.getPermittedSubclasses());
    }

    @Test
    void everyWordOfTheModelIsToldInATranscript() {
        Stream.of(
                        SessionChange.class,
                        HostChange.class,
                        BrokerChange.class,
                        LeadCause.class,
                        SessionState.class,
                        HostState.class,
                        EndReason.class,
                        DecisionRule.class,
                        Verdict.class,
                        ActionKind.class,
                        ActionState.class,
                        BalancingMethod.class,
                        LogonControl.class,
                        DedicationMode.class,
                        LimitKind.class,
                        OverLimitPolicy.class,
                        ReconnectMatch.class,
                        ScheduleAction.class,
                        ScalingDirection.class,
                        NotificationMeasure.class,
                        DeliveryState.class,
                        Role.class,
                        JoinPurpose.class,
                        SignInMethod.class,
                        ResourceKind.class,
                        ResourceState.class,
                        CriterionKind.class,
                        RouteKind.class,
                        FilterEffect.class,
                        LaunchIntent.class,
                        LaunchOrder.Kind.class)
                .forEach(words -> assertContains(STORIES, words));
    }

    @Test
    void randomHistoriesComeToEveryCommandAndEveryChange() {
        assertThat(HISTORIES.decided).containsExactlyInAnyOrderElementsOf(commands());
        assertThat(HISTORIES.contents.records()).containsAll(recordsOf(Event.class));
        Stream.of(
                        SessionChange.class,
                        HostChange.class,
                        EndReason.class,
                        ActionState.class,
                        DecisionRule.class,
                        Verdict.class)
                .forEach(words -> assertContains(HISTORIES, words));
    }

    private static void assertContains(Seen seen, Class<? extends Enum<?>> words) {
        assertThat(seen.contents.constants()).contains(words.getEnumConstants());
    }

    private static List<Class<?>> recordsOf(Class<?> type) {
        return type.isRecord()
                ? List.of(type)
                : Arrays.stream(type.getPermittedSubclasses())
                        .flatMap(kind -> recordsOf(kind).stream())
                        .toList();
    }

    private static Set<String> commands() {
        Set<String> names = new TreeSet<>();
        Arrays.stream(Command.class.getPermittedSubclasses()).forEach(type -> names.add(type.getSimpleName()));
        return names;
    }
}
