package io.usher.node.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.model.LogTime;
import io.usher.core.model.StoredNames;
import io.usher.core.model.broker.BrokerProfile;
import io.usher.core.model.broker.Site;
import io.usher.core.model.host.HostSettings;
import io.usher.core.model.notification.NotificationCondition;
import io.usher.core.model.pool.Pool;
import io.usher.core.model.resource.Folder;
import io.usher.core.model.resource.Resource;
import io.usher.core.model.schedule.Schedule;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class AuditTextTest {

    /** What administrators change, and so what the audit trail tells of. */
    private static final List<Class<?>> AUDITED = List.of(
            Site.class,
            BrokerProfile.class,
            Pool.class,
            HostSettings.class,
            Resource.class,
            Folder.class,
            Schedule.class,
            NotificationCondition.class);

    @Test
    void writesMomentsAndSpansForPeople() {
        assertThat(AuditText.of("lead", "{term=7 since=1772366400000 leadCause=ELECTION}"))
                .isEqualTo("{term=7 since=2026-03-01T12:00:00Z leadCause=ELECTION}");
        assertThat(AuditText.of("settings.once", "1772366400123")).isEqualTo("2026-03-01T12:00:00Z");
        assertThat(AuditText.of("settings.sessions.prelaunchHold", "600000ms")).isEqualTo("10m");
        assertThat(AuditText.of("settings.failbackAfter", "1500ms")).isEqualTo("1s500ms");
        assertThat(AuditText.of("settings.steps", "[{offset=-600000ms action=MESSAGE title= text=Bye}]"))
                .isEqualTo("[{offset=-10m action=MESSAGE title= text=Bye}]");
    }

    @Test
    void leavesEverythingElseAsItIs() {
        assertThat(AuditText.of("description", "5000ms")).isEqualTo("5000ms");
        assertThat(AuditText.of("displayName", "1772366400000")).isEqualTo("1772366400000");
        assertThat(AuditText.of("settings.once", "")).isEmpty();
        assertThat(AuditText.of("settings.hosts.weight", "200")).isEqualTo("200");
        assertThat(AuditText.of("settings.failbackAfter", "99999999999999999999ms"))
                .as("a newer broker's")
                .isEqualTo("99999999999999999999ms");
    }

    @Test
    void knowsEveryMomentAndSpanThatTheTrailCanTellOf() {
        assertThat(AuditText.MOMENTS).containsAll(namesOf(LogTime.class));
        assertThat(AuditText.SPANS).containsAll(namesOf(Duration.class));
        assertThat(AuditText.MOMENTS).doesNotContainAnyElementsOf(namesOf(String.class));
        assertThat(AuditText.SPANS).doesNotContainAnyElementsOf(namesOf(String.class));
    }

    private static Set<String> namesOf(Class<?> type) {
        Set<String> names = new TreeSet<>();
        AUDITED.forEach(record -> collect(record, type, names));
        assertThat(names).isNotEmpty();
        return names;
    }

    private static void collect(Class<?> record, Class<?> wanted, Set<String> names) {
        for (RecordComponent component : record.getRecordComponents()) {
            Class<?> type = contained(component.getGenericType());
            if (type == wanted) {
                names.add(StoredNames.of(component));
            } else if (type.isRecord()) {
                collect(type, wanted, names);
            }
        }
    }

    /** Of an optional or a list, what it holds. */
    private static Class<?> contained(Type type) {
        return type instanceof ParameterizedType parameterized
                ? contained(parameterized.getActualTypeArguments()[0])
                : (Class<?>) type;
    }
}
