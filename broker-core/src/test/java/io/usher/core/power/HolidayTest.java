package io.usher.core.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.usher.core.model.LogTime;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.power.Holiday;
import io.usher.core.model.power.ScheduledMinimum;
import io.usher.core.model.power.Timetable;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Holidays against the JDK's calendar. */
class HolidayTest {

    @ParameterizedTest
    @CsvSource({
        "2027-05-06, 2027-05-06",
        "2028-02-28..2028-03-01, 2028-(02-28|02-29|03-01)",
        "2027-12-31..2028-01-01, 2027-12-31|2028-01-01",
        "10-03, .*-10-03",
        "02-29, .*-02-29",
        "02-29..03-01, .*-(02-29|03-01)",
        "12-30..01-01, .*-(12-30|12-31|01-01)"
    })
    void suspendsTheMinimumOnItsDaysOnly(String holiday, String dates) {
        Timetable timetable =
                new Timetable("", List.of(new ScheduledMinimum("daily 00:00-01:00", 1)), List.of(new Holiday(holiday)));
        Predicate<String> isHoliday = Pattern.compile(dates).asMatchPredicate();

        assertThat(LocalDate.EPOCH.datesUntil(LocalDate.of(2102, 1, 1)).filter(day -> {
                    int minimum =
                            timetable.minimumAt(new LogTime(day.toEpochDay() * 86_400_000), FeatureLevel.highest());
                    return (minimum == 0) != isHoliday.test(day.toString());
                }))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "..", "24-12", "02-30", "12-24..", "2027-12-24..12-31", "2027-12-24..2027-01-01"})
    void refusesAnythingElse(String holiday) {
        assertThatThrownBy(() -> new Holiday(holiday)).hasMessageEndingWith("found '" + holiday + "'");
    }
}
