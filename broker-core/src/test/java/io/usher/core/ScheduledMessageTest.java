package io.usher.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.host.Action;
import io.usher.core.model.schedule.Schedule;
import io.usher.core.transcript.Stage;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A message of a schedule to more users than one command can tell. */
class ScheduledMessageTest {

    private static final int HOSTS = 3;
    private static final int USERS_OF_EACH = 1_500;

    private final Stage stage = Stage.founded();

    @Test
    void reachesEachUserOnce() {
        stage.tell("CreatePool id=desks");
        for (int host = 1; host <= HOSTS; host++) {
            int number = host;
            stage.tell("RegisterHost id=h" + host + " pool=desks agentInstance=first endpoint=h:3389");
            String users = IntStream.range(0, USERS_OF_EACH)
                    .mapToObj(n -> "{key=" + n + " user=u" + number + "-" + n + " state=ACTIVE}")
                    .collect(Collectors.joining(" "));
            stage.tell("ReportInventory host=h" + host + " incarnation=" + 2 * host + "-0 epoch=1 entries=[" + users
                    + "]");
        }
        stage.tell("CreateSchedule id=notice pool=desks recurrence=* zone=UTC"
                + " steps=[{offset=0s action=MESSAGE text=hello}] belowMinimum=false");
        String step = "=100s RunScheduleStep id=notice created=" + schedule().created() + " occurrence=100s step=0";

        stage.tell(step);
        assertThat(schedule().isUnderWay()).isTrue();
        stage.tell(step);
        assertThat(schedule().isUnderWay()).isFalse();

        List<Action> ordered = List.copyOf(stage.image().actions());
        assertThat(ordered).hasSize(HOSTS * USERS_OF_EACH);
        assertThat(ordered).extracting(action -> action.session().orElseThrow()).doesNotHaveDuplicates();
    }

    private Schedule schedule() {
        return stage.view().schedules().iterator().next();
    }
}
