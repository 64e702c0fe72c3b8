package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import io.grpc.Status.Code;
import io.usher.core.command.RegisterHost;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.pool.PoolId;
import io.usher.proto.v1.CreateScheduleRequest;
import io.usher.proto.v1.DeletePoolRequest;
import io.usher.proto.v1.DeleteScheduleRequest;
import io.usher.proto.v1.GetScheduleRequest;
import io.usher.proto.v1.ListSchedulesRequest;
import io.usher.proto.v1.Pool;
import io.usher.proto.v1.Schedule;
import io.usher.proto.v1.Schedule.Action;
import io.usher.proto.v1.Schedule.Step;
import io.usher.proto.v1.UpdatePoolRequest;
import io.usher.proto.v1.UpdateScheduleRequest;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Maintenance windows over gRPC. */
class ScheduleGrpcTest {

    private final ApiFixture api = new ApiFixture().furnish();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void keepsEverythingThatWasSet() {
        Schedule wanted = night().build();

        Schedule created = create("night", wanted);

        assertThat(created.toBuilder()
                        .clearName()
                        .clearEtag()
                        .clearNextStartTimes()
                        .build())
                .isEqualTo(wanted);
        assertThat(api.schedules()
                        .getSchedule(GetScheduleRequest.newBuilder()
                                .setName("schedules/night")
                                .build())
                        .getSchedule())
                .isEqualTo(created);
        assertThat(api.schedules()
                        .listSchedules(ListSchedulesRequest.getDefaultInstance())
                        .getSchedulesList())
                .containsExactly(created);
    }

    @Test
    void reportsAllMalformedFieldsAtOnce() {
        Errors error = Errors.of(() -> create(
                "Night!",
                Schedule.newBuilder()
                        .setPool("office!")
                        .setRecurrence("at night")
                        .build()));

        assertThat(error.code()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(error.fields()).containsExactlyInAnyOrder("schedule_id", "schedule.pool", "schedule.recurrence");
    }

    @Test
    void startsEitherOnceOrAgainAndAgain() {
        Schedule both =
                night().setStartTime(Timestamp.newBuilder().setSeconds(5)).build();

        assertThat(Errors.of(() -> create("night", both)).fields()).containsExactly("schedule");
        assertThat(Errors.of(() -> create("night", night().clearRecurrence().build()))
                        .fields())
                .containsExactly("schedule");
    }

    @Test
    void refusesATimeThatNoCalendarHas() {
        for (long seconds : new long[] {-1, 253_402_300_800L, 1_800_000_000_000_000_000L, Long.MIN_VALUE}) {
            Schedule once = night().clearRecurrence()
                    .setStartTime(Timestamp.newBuilder().setSeconds(seconds))
                    .build();

            Errors error = Errors.of(() -> create("night", once));

            assertThat(error.reason()).isEqualTo("INVALID_FIELD");
            assertThat(error.fields()).containsExactly("schedule.start_time");
        }
        Schedule longBefore = night().addSteps(
                        0,
                        Step.newBuilder()
                                .setOffset(Duration.newBuilder()
                                        .setSeconds(Long.MIN_VALUE)
                                        .setNanos(-1)))
                .build();
        assertThat(Errors.of(() -> create("night", longBefore)).fields()).containsExactly("schedule.steps");
    }

    @Test
    void changesWhatIsNamedForWhoHasSeenTheLatest() {
        Schedule created = create("night", night().build());

        Schedule changed =
                update(Schedule.newBuilder().setEtag(created.getEtag()).setRecurrence("0 3 * * 0"));

        assertThat(changed)
                .isEqualTo(created.toBuilder()
                        .setRecurrence("0 3 * * 0")
                        .setEtag(changed.getEtag())
                        .clearNextStartTimes()
                        .addAllNextStartTimes(changed.getNextStartTimesList())
                        .build());
        assertThat(Errors.of(() -> update(
                                Schedule.newBuilder().setEtag(created.getEtag()).setRecurrence("0 4 * * 0")))
                        .reason())
                .isEqualTo("ETAG_MISMATCH");
        assertThat(Errors.of(() -> update(Schedule.newBuilder().setRecurrence("at night")))
                        .fields())
                .containsExactly("schedule.recurrence");
    }

    private Schedule update(Schedule.Builder patch) {
        return api.schedules()
                .updateSchedule(UpdateScheduleRequest.newBuilder()
                        .setSchedule(patch.setName("schedules/night"))
                        .build())
                .getSchedule();
    }

    @Test
    void refusesARequestIdThatServedAnotherSchedule() {
        create("night", night().build());
        Schedule other = create("other", night().build());
        UpdateScheduleRequest.Builder request =
                UpdateScheduleRequest.newBuilder().setRequestId("u1").setSchedule(night().setName("schedules/night"));
        request.getScheduleBuilder().setRecurrence("0 3 * * 0");
        api.schedules().updateSchedule(request.build());
        request.getScheduleBuilder().setName(other.getName());

        Errors error = Errors.of(() -> api.schedules().updateSchedule(request.build()));

        assertThat(error.reason()).isEqualTo("REQUEST_ID_REUSED");
        assertThat(api.schedules()
                        .getSchedule(GetScheduleRequest.newBuilder()
                                .setName(other.getName())
                                .build())
                        .getSchedule())
                .isEqualTo(other);
    }

    @Test
    void refusesATimeZoneThatIsNone() {
        assertThat(Errors.of(() ->
                                create("night", night().setTimeZone("Nowhere").build()))
                        .fields())
                .containsExactly("schedule.recurrence");
    }

    @Test
    void keepsThePoolUntilTheScheduleIsDeleted() {
        create("night", night().build());
        assertThat(Errors.of(() -> api.pools()
                                .deletePool(DeletePoolRequest.newBuilder()
                                        .setName("pools/office")
                                        .build()))
                        .metadata())
                .containsEntry("schedules", "1");

        api.schedules()
                .deleteSchedule(DeleteScheduleRequest.newBuilder()
                        .setName("schedules/night")
                        .build());

        assertThat(Errors.of(() -> api.schedules()
                                .getSchedule(GetScheduleRequest.newBuilder()
                                        .setName("schedules/night")
                                        .build()))
                        .reason())
                .isEqualTo("SCHEDULE_NOT_FOUND");
    }

    @Test
    void tellsTheNextThreeStarts() {
        Schedule created = create("night", night().build());

        // The log begins in 1970, on a Thursday.
        assertThat(created.getNextStartTimesList().stream().map(Timestamps::toString))
                .containsExactly("1970-01-04T01:00:00Z", "1970-01-11T01:00:00Z", "1970-01-18T01:00:00Z");
        assertThat(created.getWarningsList()).isEmpty();
    }

    @Test
    void refusesWhatNeverStartsUnlessItIsCopied() {
        Schedule never = night().setRecurrence("0 2 30 2 *").build();

        Errors error = Errors.of(() -> create("night", never));

        assertThat(error.fields()).containsExactly("schedule.recurrence");
        Schedule copied = copy(never);
        assertThat(copied.getNextStartTimesList()).isEmpty();
        assertThat(copied.getWarningsList()).containsExactly("it never starts: no month has such a day");
    }

    @Test
    void warnsOfDaysOfTheMonthAndOfTheWeekTogether() {
        Schedule created =
                create("first-sunday", night().setRecurrence("0 2 1-7 * 0").build());

        assertThat(created.getWarningsList())
                .singleElement(InstanceOfAssertFactories.STRING)
                .contains("also on each day of the week")
                .endsWith("write '0 2 * * 0#1'");
        assertThat(api.schedules()
                        .getSchedule(GetScheduleRequest.newBuilder()
                                .setName("schedules/first-sunday")
                                .build())
                        .getSchedule()
                        .getWarningsList())
                .as("said once, to whoever wrote it")
                .isEmpty();
    }

    @Test
    void takesTheFirstSundayOfAMonth() {
        Schedule first = night().setRecurrence("0 2 * * 0#1").build();

        assertThat(create("night", first).getNextStartTimesList().stream().map(Timestamps::toString))
                .containsExactly("1970-01-04T01:00:00Z", "1970-02-01T01:00:00Z", "1970-03-01T01:00:00Z");
    }

    @Test
    void refusesToCloseAPoolThatHasToStayOpen() {
        keepOpen(5);

        Errors error = Errors.of(() -> create("night", night().build()));

        assertThat(error.reason()).isEqualTo("TOO_FEW_OPEN_HOSTS");
        assertThat(error.metadata()).containsEntry("expected", "5").containsEntry("pool", "office");
        assertThat(create("insists", night().setAllowBelowMinimum(true).build()).getWarningsList())
                .isEmpty();
        assertThat(copy(night().build()).getWarningsList())
                .singleElement()
                .asString()
                .contains("it does nothing");
        assertThat(Errors.of(() -> update(Schedule.newBuilder().setRecurrence("0 3 * * 0")))
                        .reason())
                .isEqualTo("TOO_FEW_OPEN_HOSTS");
    }

    @Test
    void aRollingScheduleWarnsIfItWouldCloseTooManyHosts() {
        Schedule rolling = night().setBatchSize(2).build();
        for (String host : List.of("r1", "r2")) {
            api.broker.apply(new RegisterHost(
                    new HostId(host), new PoolId("office"), "first", host + ":3389", HostSettings.DEFAULTS));
        }
        keepOpen(2);

        assertThat(create("night", rolling).getWarningsList())
                .singleElement()
                .asString()
                .startsWith("a batch of 2 would abort its run: 2 of the 3 open hosts of pool office have to stay open");
        assertThat(update(Schedule.newBuilder().setBatchSize(1)).getWarningsList())
                .isEmpty();
        assertThat(Errors.of(() -> update(Schedule.newBuilder().setBatchSize(101)))
                        .reason())
                .isEqualTo("INVALID_FIELD");
    }

    @Test
    void saysWhenAPoolHasToStayOpenSinceThen() {
        create("night", night().build());
        keepOpen(1);

        assertThat(api.schedules()
                        .listSchedules(ListSchedulesRequest.getDefaultInstance())
                        .getSchedules(0)
                        .getWarningsList())
                .containsExactly("it does nothing: it would close all hosts of pool office, where 1 have to stay open;"
                        + " allow it with 'usher schedule update night --allow-below-minimum'");
    }

    @ParameterizedTest
    @CsvSource({
        "DRAIN, true",
        "DISABLE LOG_OFF REBOOT, true",
        "DRAIN_UNTIL_RESTART, true",
        "ENABLE DRAIN, true",
        "DRAIN ENABLE, false",
        "DRAIN_UNTIL_RESTART REBOOT, false",
        "LOG_OFF, false",
    })
    void warnsOfHostsThatNothingOpensAgain(String actions, boolean isWarned) {
        Schedule.Builder once =
                Schedule.newBuilder().setPool("pools/office").setStartTime(Timestamps.fromSeconds(3_600));
        for (String action : actions.split(" ", -1)) {
            once.addSteps(Step.newBuilder()
                    .setOffset(Durations.fromMinutes(once.getStepsCount()))
                    .setAction(Action.valueOf("ACTION_" + action)));
        }

        assertThat(create("tonight", once.build()).getWarningsList())
                .hasSize(isWarned ? 1 : 0)
                .allMatch(warning -> warning.endsWith(
                        "they stay closed until another schedule or 'usher pool enable office' opens them"));
    }

    @Test
    void doesNotWarnOfHostsThatTheNextStartOpens() {
        Schedule officeHours = night().clearSteps()
                .addSteps(Step.newBuilder().setOffset(Durations.fromHours(8)).setAction(Action.ACTION_ENABLE))
                .addSteps(Step.newBuilder().setOffset(Durations.fromHours(18)).setAction(Action.ACTION_DRAIN))
                .build();

        assertThat(create("office-hours", officeHours).getWarningsList()).isEmpty();
    }

    @Test
    void answersARetryAsBeforeAlsoWhenThePoolHasToStayOpenSinceThen() {
        CreateScheduleRequest request = CreateScheduleRequest.newBuilder()
                .setScheduleId("night")
                .setSchedule(night())
                .setRequestId("c1")
                .build();
        Schedule first = api.schedules().createSchedule(request).getSchedule();
        keepOpen(5);

        assertThat(api.schedules().createSchedule(request).getSchedule().getEtag())
                .isEqualTo(first.getEtag());
    }

    private void keepOpen(int hosts) {
        api.pools()
                .updatePool(UpdatePoolRequest.newBuilder()
                        .setPool(Pool.newBuilder().setName("pools/office").setMinOpenHosts(hosts))
                        .build());
    }

    /** As settings are copied from another site. */
    private Schedule copy(Schedule schedule) {
        return api.schedules()
                .createSchedule(CreateScheduleRequest.newBuilder()
                        .setScheduleId("night")
                        .setSchedule(schedule)
                        .setAcceptUnworkable(true)
                        .build())
                .getSchedule();
    }

    private static Schedule.Builder night() {
        return Schedule.newBuilder()
                .setPool("pools/office")
                .setRecurrence("0 2 * * 0")
                .setTimeZone("Europe/Berlin")
                .addSteps(Step.newBuilder()
                        .setOffset(Durations.fromMinutes(-10))
                        .setAction(Action.ACTION_MESSAGE)
                        .setTitle("Tonight")
                        .setText("We close in ten minutes."))
                .addSteps(Step.newBuilder().setOffset(Durations.fromSeconds(0)).setAction(Action.ACTION_DRAIN))
                .addSteps(Step.newBuilder().setOffset(Durations.fromMinutes(60)).setAction(Action.ACTION_LOG_OFF))
                .addSteps(Step.newBuilder().setOffset(Durations.fromMinutes(90)).setAction(Action.ACTION_ENABLE));
    }

    private Schedule create(String id, Schedule schedule) {
        return api.schedules()
                .createSchedule(CreateScheduleRequest.newBuilder()
                        .setScheduleId(id)
                        .setSchedule(schedule)
                        .build())
                .getSchedule();
    }
}
