package io.usher.node.cli.report;

import com.google.protobuf.util.Timestamps;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.AccessEvent;
import io.usher.proto.v1.AccessTotal;
import io.usher.proto.v1.ListAccessTotalsRequest.Grouping;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * How the rows of a report look.
 *
 * @param name what {@code -o name} prints
 * @param csv the columns of CSV, which are stable
 */
record RowLayout<T>(Function<T, String> name, List<Column<T>> table, List<Field<T>> csv) {

    /** A column of CSV. */
    record Field<T>(String head, Function<T, Object> value) {}

    static RowLayout<AccessEvent> ofEvents() {
        return new RowLayout<>(
                AccessEvent::getPosition,
                List.of(
                        Column.of("TIME", event -> Wording.time(event.getEventTime())),
                        Column.of("EVENT", event -> Wording.word(event.getKind())),
                        Column.of("USER", AccessEvent::getUser),
                        Column.of("FROM", AccessEvent::getClientAddress),
                        Column.wide("CLIENT", AccessEvent::getClientName),
                        Column.wide("GATEWAY", AccessEvent::getGateway),
                        Column.of("RESOURCE", event -> Wording.id(event.getResource())),
                        Column.of("HOST", event -> Wording.id(event.getHost())),
                        Column.wide("SESSION", event -> Wording.id(event.getSession())),
                        Column.wide("POSITION", AccessEvent::getPosition),
                        Column.of("DETAIL", RowLayout::detail)),
                List.of(
                        new Field<>("time", event -> Timestamps.toString(event.getEventTime())),
                        new Field<>("event", event -> Wording.word(event.getKind())),
                        new Field<>("user", AccessEvent::getUser),
                        new Field<>("client_address", AccessEvent::getClientAddress),
                        new Field<>("client_name", AccessEvent::getClientName),
                        new Field<>("gateway", AccessEvent::getGateway),
                        new Field<>("resource", event -> Wording.id(event.getResource())),
                        new Field<>("host", event -> Wording.id(event.getHost())),
                        new Field<>("session", event -> Wording.id(event.getSession())),
                        new Field<>("detail", AccessEvent::getDetail),
                        new Field<>("count", AccessEvent::getCount),
                        new Field<>("position", AccessEvent::getPosition)));
    }

    private static String detail(AccessEvent event) {
        return event.getDetail() + (event.getCount() > 1 ? " (" + event.getCount() + " times)" : "");
    }

    static RowLayout<AccessTotal> ofTotals(Grouping grouping) {
        List<Column<AccessTotal>> table = new ArrayList<>();
        table.add(Column.of(Wording.state(grouping), AccessTotal::getKey));
        if (grouping != Grouping.GROUPING_USER) {
            table.add(number("USERS", AccessTotal::getUsers));
        }
        if (grouping == Grouping.GROUPING_USER || grouping == Grouping.GROUPING_DAY) {
            table.add(number("SIGN-INS", AccessTotal::getSignIns));
            table.add(number("FAILED", AccessTotal::getFailedSignIns));
        }
        table.add(number("LAUNCHES", AccessTotal::getLaunches));
        table.add(number("REFUSED", AccessTotal::getRefusedLaunches));
        table.add(number("FAILED-LOGONS", AccessTotal::getFailedLogons));
        table.add(number("CONNECTIONS", AccessTotal::getConnections));
        table.add(Column.of(
                "HOURS",
                total -> String.format(Locale.ROOT, "%.1f", total.getConnected().getSeconds() / 3600.0)));
        table.add(Column.of("LAST", total -> Wording.time(total.getLastTime())));
        return new RowLayout<>(
                AccessTotal::getKey,
                table,
                List.of(
                        new Field<>(Wording.word(grouping), AccessTotal::getKey),
                        new Field<>("users", AccessTotal::getUsers),
                        new Field<>("sign_ins", AccessTotal::getSignIns),
                        new Field<>("failed_sign_ins", AccessTotal::getFailedSignIns),
                        new Field<>("launches", AccessTotal::getLaunches),
                        new Field<>("refused_launches", AccessTotal::getRefusedLaunches),
                        new Field<>("connections", AccessTotal::getConnections),
                        new Field<>(
                                "connected_seconds",
                                total -> total.getConnected().getSeconds()),
                        new Field<>("last_time", total -> Timestamps.toString(total.getLastTime()))));
    }

    private static Column<AccessTotal> number(String head, Function<AccessTotal, Number> value) {
        return Column.of(head, total -> value.apply(total).toString());
    }
}
