package io.usher.node.accessrecord;

import static io.usher.node.accessrecord.SampleLog.read;
import static io.usher.node.accessrecord.SampleLog.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.RecordLogon;
import io.usher.core.model.AddressRange;
import io.usher.core.model.host.ObservedState;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.SignInClaims;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.node.accessrecord.RecordReader.EventPage;
import io.usher.node.accessrecord.RowKeys.Grouping;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pages, filters and totals. */
class RecordReaderTest {
    @TempDir
    private Path folder = Path.of("");

    private final SampleLog log = new SampleLog();

    private <T> T query(Function<RecordReader, T> query) {
        try (AccessRecord record = new AccessRecord(folder, () -> Long.MAX_VALUE)) {
            log.show(record, 0, log.revision());
            return read(record, query);
        }
    }

    private EventFilter filter(long endTime, String user, String resource, String network) {
        Optional<AddressRange> range = network.isEmpty() ? Optional.empty() : Optional.of(new AddressRange(network));
        return new EventFilter(0, endTime, Set.of(), log.view().names(), user, resource, "", range);
    }

    private RowKeys keys(Grouping grouping, ZoneId zone) {
        return new RowKeys(
                grouping,
                log.view().names(),
                zone,
                log.view().security().knownGroups().all());
    }

    private void signIn(String user, String... groups) {
        List<GroupName> names = Stream.of(groups).map(GroupName::new).toList();
        log.commit(new CreateSignIn(
                "%064x".formatted(log.revision()),
                new SignInClaims(
                        new UserName(user),
                        names,
                        SignInMethod.DIRECTORY,
                        "",
                        List.of(),
                        List.of(),
                        Optional.empty())));
    }

    private List<String> totals(EventFilter filter, Grouping grouping, String zone) {
        return query(reader -> {
            Totals totals = new Totals(keys(grouping, ZoneId.of(zone)), filter, Optional.empty(), 100);
            reader.count(totals, soon());
            return totals.rows().stream()
                    .map(row -> row.key() + " users=" + row.users() + " launches=" + row.count(AccessKind.LAUNCH)
                            + " refused=" + row.count(AccessKind.LAUNCH_REFUSED) + " " + row.connected())
                    .toList();
        });
    }

    @Test
    void pagesInBothDirectionsShowEachEventOnce() {
        for (int i = 0; i < 3_000; i++) {
            log.refuse("u".repeat(100) + i);
            log.elapse(Duration.ofMinutes(1));
        }
        List<AccessEvent> forwards = query(reader -> all(0, from -> reader.oldest(EventFilter.ALL, from, 97, soon())));
        List<AccessEvent> backwards =
                query(reader -> all(log.revision(), from -> reader.newest(EventFilter.ALL, from, 500, soon())));

        assertThat(forwards.stream().map(event -> event.who().user().substring(100)))
                .isEqualTo(IntStream.range(0, 3_000).mapToObj(Integer::toString).toList());
        Collections.reverse(backwards);
        assertThat(backwards.equals(forwards)).isTrue();
    }

    private static List<AccessEvent> all(long start, Function<EventPosition, EventPage> pages) {
        List<AccessEvent> all = new ArrayList<>();
        EventPage page = new EventPage(List.of(), EventPosition.endOf(start), true);
        while (page.hasMore()) {
            page = pages.apply(EventPosition.parse(page.next().toString()));
            all.addAll(page.events());
        }
        return all;
    }

    @Test
    void aStreamNeverGoesBackAtABrokerThatLags() {
        log.refuse("anna");
        EventPosition ahead = new EventPosition(log.revision() + 5, 2, 0);

        assertThat(query(reader -> reader.oldest(EventFilter.ALL, ahead, 10, soon()))
                        .next())
                .isEqualTo(ahead);
    }

    private void twoUsersWork() {
        log.connect("anna", "writer", "192.0.2.1");
        log.connect("bert", "desktop", "198.51.100.1");
        log.elapse(Duration.ofHours(1));
        log.connect("anna", "sheet", "192.0.2.1");
        log.elapse(Duration.ofHours(2));
        log.report(Map.of("anna", ObservedState.DISCONNECTED, "bert", ObservedState.ACTIVE));
        log.elapse(Duration.ofMinutes(510));
        log.refuse("carl");
    }

    @Test
    void sumsByUserResourceAndDay() {
        twoUsersWork();
        EventFilter all = filter(Long.MAX_VALUE, "", "", "");

        assertThat(totals(all, Grouping.USER, "UTC"))
                .containsExactly(
                        "anna users=1 launches=2 refused=0 PT3H",
                        "bert users=1 launches=1 refused=0 PT11H30M",
                        "carl users=0 launches=0 refused=1 PT0S");
        assertThat(totals(all, Grouping.RESOURCE, "UTC"))
                .contains("sheet users=1 launches=1 refused=0 PT2H", "writer users=1 launches=1 refused=0 PT1H");
        assertThat(totals(all, Grouping.DAY, "UTC"))
                .containsExactly("2026-03-01 users=2 launches=3 refused=1 PT14H30M");
        assertThat(totals(all, Grouping.DAY, "Europe/Berlin"))
                .containsExactly(
                        "2026-03-01 users=2 launches=3 refused=0 PT14H30M",
                        "2026-03-02 users=0 launches=0 refused=1 PT0S");
    }

    @Test
    void aUserCountsOnlyAfterOpeningSomethingAndForEachGroup() {
        signIn("Anna", "staff", "sales");
        signIn("dora", "staff");
        twoUsersWork();

        assertThat(totals(EventFilter.ALL, Grouping.DAY, "UTC"))
                .containsExactly("2026-03-01 users=2 launches=3 refused=1 PT14H30M");
        assertThat(totals(EventFilter.ALL, Grouping.GROUP, "UTC"))
                .containsExactly(
                        " users=1 launches=1 refused=1 PT11H30M",
                        "sales users=1 launches=2 refused=0 PT3H",
                        "staff users=1 launches=2 refused=0 PT3H");
    }

    @Test
    void anApplicationThatFailsToStartLeavesTheHoursToWhatRuns() {
        log.installHelper();
        log.connect("anna", "writer", "192.0.2.1");
        log.elapse(Duration.ofHours(1));
        log.fail("anna", log.connect("anna", "sheet", "192.0.2.1"), "sheet");
        log.elapse(Duration.ofHours(2));
        log.refuse("carl");

        assertThat(totals(EventFilter.ALL, Grouping.RESOURCE, "UTC"))
                .contains("sheet users=1 launches=1 refused=0 PT0S", "writer users=1 launches=1 refused=0 PT3H");
        assertThat(totals(hours(2, 3, ""), Grouping.RESOURCE, "UTC"))
                .containsExactly("writer users=1 launches=0 refused=0 PT1H");
        assertThat(totals(filter(Long.MAX_VALUE, "", "writer", ""), Grouping.DAY, "UTC"))
                .containsExactly("2026-03-01 users=1 launches=1 refused=0 PT3H");
    }

    @Test
    void aConnectionEndsWithThePeriodAndWithEventsThatTheFilterHides() {
        twoUsersWork();
        long halfAnHour = SampleLog.START.plus(Duration.ofMinutes(30)).toEpochMilli();

        assertThat(totals(filter(Long.MAX_VALUE, "", "writer", ""), Grouping.HOST, "UTC"))
                .containsExactly("h1 users=1 launches=1 refused=0 PT1H");
        assertThat(totals(filter(halfAnHour, "bert", "", ""), Grouping.HOST, "UTC"))
                .containsExactly("h1 users=1 launches=1 refused=0 PT30M");
        assertThat(totals(filter(Long.MAX_VALUE, "", "", "198.51.100.0/24"), Grouping.USER, "UTC"))
                .containsExactly("bert users=1 launches=1 refused=0 PT11H30M");
    }

    @Test
    void aConnectionFromBeforeThePeriodCountsFromItsStart() {
        twoUsersWork();
        log.elapse(Duration.ofDays(3));
        log.refuse("carl");

        assertThat(totals(hours(2, 4, ""), Grouping.USER, "UTC"))
                .containsExactly("anna users=1 launches=0 refused=0 PT1H", "bert users=1 launches=0 refused=0 PT2H");
        assertThat(totals(hours(48, 50, ""), Grouping.DAY, "UTC"))
                .containsExactly("2026-03-03 users=1 launches=0 refused=0 PT2H");
        assertThat(totals(hours(48, 50, "anna"), Grouping.DAY, "UTC")).isEmpty();
        assertThat(totals(hours(200, 210, ""), Grouping.DAY, "UTC"))
                .as("the future")
                .isEmpty();
    }

    private EventFilter hours(int from, int to, String user) {
        return filter(SampleLog.START.plus(Duration.ofHours(to)).toEpochMilli(), user, "", "")
                .since(SampleLog.START.plus(Duration.ofHours(from)).toEpochMilli());
    }

    @Test
    void theDownloadAndTheConnectionsOfAFileAreOneLaunch() {
        for (int file = 0; file < 2; file++) {
            log.elapse(Duration.ofMinutes(6));
            log.commit(SampleLog.launch("anna", "desktop", "192.0.2.1"));
            log.connect("anna", "desktop", "192.0.2.1");
            log.connect("anna", "desktop", "192.0.2.1");
        }
        for (int tab = 0; tab < 2; tab++) {
            var granted = (Answer.Granted)
                    log.commit(SampleLog.launch("bert", "desktop", "192.0.2.2")).reply();
            log.commit(new RecordLogon(granted.session(), "cn:portal", false));
        }

        assertThat(totals(EventFilter.ALL, Grouping.USER, "UTC"))
                .containsExactly("anna users=1 launches=2 refused=0 PT6M", "bert users=1 launches=2 refused=0 PT0S");
    }

    @Test
    void aPageOfTotalsIsExactWhateverItHadToDrop() {
        for (String user : "e d c b a e d c b a c".split(" ", -1)) {
            log.refuse(user);
        }
        Totals totals = new Totals(keys(Grouping.USER, ZoneOffset.UTC), EventFilter.ALL, Optional.of("a"), 2);

        query(reader -> {
            reader.count(totals, soon());
            return totals;
        });

        assertThat(totals.rows())
                .extracting(row -> row.key() + row.count(AccessKind.LAUNCH_REFUSED))
                .containsExactly("b2", "c3");
        assertThat(totals.hasMore()).isTrue();
    }
}
