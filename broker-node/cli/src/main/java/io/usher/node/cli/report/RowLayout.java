package io.usher.node.cli.report;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.usher.node.cli.output.Column;
import io.usher.node.cli.output.Wording;
import io.usher.node.wire.Reports;
import io.usher.node.wire.Reports.Field;
import io.usher.proto.v1.AccessEvent;
import io.usher.proto.v1.AccessTotal;
import io.usher.proto.v1.ListAccessTotalsRequest.Grouping;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How the rows of a report look.
 *
 * @param name what {@code -o name} prints
 * @param zone of all times
 */
record RowLayout<T extends Message>(Function<T, String> name, List<Column<T>> table, List<Field> csv, ZoneId zone) {
    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX", Locale.ROOT);
    private static final DateTimeFormatter MILLISECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);

    /** Excel takes a time with a T or a zone for text. */
    private static final DateTimeFormatter EXCEL = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    static RowLayout<AccessEvent> ofEvents(ZoneId zone) {
        return new RowLayout<>(
                AccessEvent::getPosition,
                List.of(
                        Column.of("TIME", event -> time(event.getEventTime(), SECONDS, zone)),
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
                Reports.EVENTS,
                zone);
    }

    private static String detail(AccessEvent event) {
        return event.getDetail() + (event.getCount() > 1 ? " (" + event.getCount() + " times)" : "");
    }

    static RowLayout<AccessTotal> ofTotals(Grouping grouping, ZoneId zone) {
        Stream<Column<AccessTotal>> figures = Reports.table(grouping).stream()
                .map(figure -> Column.of(
                        figure.head().toUpperCase(Locale.ROOT).replace(' ', '-'),
                        total -> figure(total, figure.field(), zone)));
        Field key =
                new Field(Wording.word(grouping), AccessTotal.getDescriptor().findFieldByName("key"));
        return new RowLayout<>(
                AccessTotal::getKey,
                Stream.concat(Stream.of(Column.of(Wording.state(grouping), AccessTotal::getKey)), figures)
                        .toList(),
                Stream.concat(Stream.of(key), Reports.TOTALS.stream().map(Reports.Figure::field))
                        .toList(),
                zone);
    }

    private static String figure(AccessTotal total, Field field, ZoneId zone) {
        return switch (total.getField(field.source())) {
            case Timestamp time -> time(time, SECONDS, zone);
            case Duration span -> String.format(Locale.ROOT, "%.1f", span.getSeconds() / 3600.0);
            case Object number -> number.toString();
        };
    }

    List<String> cells(T row, boolean isForExcel) {
        return csv.stream()
                .map(field -> cell(row.getField(field.source()), field.unit(), isForExcel))
                .toList();
    }

    private String cell(Object value, Reports.Unit unit, boolean isForExcel) {
        return switch (unit) {
            case TIME -> time((Timestamp) value, isForExcel ? EXCEL : MILLISECONDS, zone);
            case DURATION -> Long.toString(((Duration) value).getSeconds());
            case WORD -> Wording.word((EnumValueDescriptor) value);
            case NAME -> Wording.id((String) value);
            case NUMBER, TEXT -> value.toString();
        };
    }

    private static String time(Timestamp time, DateTimeFormatter format, ZoneId zone) {
        return format.format(
                Instant.ofEpochSecond(time.getSeconds(), time.getNanos()).atZone(zone));
    }
}
