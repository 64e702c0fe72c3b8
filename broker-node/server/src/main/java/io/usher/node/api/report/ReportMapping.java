package io.usher.node.api.report;

import com.google.protobuf.Timestamp;
import io.usher.core.model.AddressRange;
import io.usher.core.model.LogTime;
import io.usher.core.model.host.HostId;
import io.usher.core.model.resource.ResourceId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.session.SessionId;
import io.usher.node.accessrecord.AccessEvent;
import io.usher.node.accessrecord.AccessKind;
import io.usher.node.accessrecord.EventFilter;
import io.usher.node.accessrecord.Gap;
import io.usher.node.accessrecord.RecordReader;
import io.usher.node.accessrecord.Totals;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.EnumMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.api.mapping.Times;
import io.usher.proto.v1.AccessEvent.Kind;
import io.usher.proto.v1.AccessFilter;
import io.usher.proto.v1.AccessOmissions;
import io.usher.proto.v1.AccessTotal;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Maps the access record to the messages of the API, and their filters back. */
final class ReportMapping {
    private static final EnumMapping<AccessKind, Kind> KINDS = EnumMapping.of(AccessKind.class, Kind.class, "KIND_");

    private static final int MAX_OMISSIONS = 100;

    private ReportMapping() {}

    static Supplier<EventFilter> filter(AccessFilter filter, boolean withoutNames, NameForm names, FieldChecks checks) {
        Supplier<Long> start = checks.check("filter.start_time", () -> millis(filter.getStartTime()));
        Supplier<Long> end = checks.check(
                "filter.end_time", () -> filter.hasEndTime() ? millis(filter.getEndTime()) : Long.MAX_VALUE);
        if (checks.passed() && end.get() <= start.get()) {
            checks.violate("filter.end_time", "must be after start_time");
        }
        if (withoutNames
                && !(filter.getUser().isEmpty() && filter.getClientAddress().isEmpty())) {
            checks.violate("filter", "must name no user and no address in a report without names");
        }
        Supplier<Set<AccessKind>> kinds = checks.check(
                "filter.kinds",
                () -> filter.getKindsList().stream().map(KINDS::toCore).collect(Collectors.toSet()));
        Supplier<String> user =
                checks.check("filter.user", () -> id(filter.getUser(), name -> names.user(Names.user(name))));
        Supplier<String> resource = checks.check(
                "filter.resource",
                () -> id(filter.getResource(), name -> Names.resource(name).value()));
        Supplier<String> host = checks.check(
                "filter.host",
                () -> id(filter.getHost(), name -> Names.host(name).value()));
        Supplier<Optional<AddressRange>> network = checks.check(
                "filter.client_address", () -> Names.optional(filter.getClientAddress(), AddressRange::new));
        return () -> new EventFilter(
                start.get(), end.get(), kinds.get(), names, user.get(), resource.get(), host.get(), network.get());
    }

    private static long millis(Timestamp time) {
        return Times.time(time).epochMillis();
    }

    private static String id(String name, Function<String, String> reader) {
        return Names.optional(name, reader).orElse("");
    }

    static ZoneId zone(String name) {
        try {
            return name.isEmpty() ? ZoneOffset.UTC : ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("must be a time zone such as Europe/Berlin", e);
        }
    }

    static io.usher.proto.v1.AccessEvent toProto(AccessEvent event) {
        return io.usher.proto.v1.AccessEvent.newBuilder()
                .setPosition(event.position().toString())
                .setEventTime(time(event.time()))
                .setKind(KINDS.toProto(event.kind()))
                .setUser(event.who().user())
                .setClientAddress(event.who().address())
                .setClientName(event.who().client())
                .setGateway(event.who().gateway())
                .setResource(id(event.what().resource(), id -> Names.of(new ResourceId(id))))
                .setHost(id(event.what().host(), id -> Names.of(new HostId(id))))
                .setSession(id(event.what().session(), id -> Names.of(SessionId.parse(id))))
                .setDetail(event.detail())
                .setCount(event.count())
                .build();
    }

    static AccessTotal toProto(Totals.Row row) {
        return AccessTotal.newBuilder()
                .setKey(row.key())
                .setUsers(row.users())
                .setSignIns(row.count(AccessKind.SIGN_IN))
                .setFailedSignIns(row.count(AccessKind.SIGN_IN_FAILED) + row.count(AccessKind.SECOND_FACTOR_FAILED))
                .setLaunches(row.count(AccessKind.LAUNCH))
                .setRefusedLaunches(row.count(AccessKind.LAUNCH_REFUSED))
                .setFailedLogons(row.count(AccessKind.LOGON_FAILED))
                .setConnections(row.count(AccessKind.CONNECT))
                .setConnected(Times.of(row.connected()))
                .setLastTime(time(row.lastTime()))
                .build();
    }

    static AccessOmissions omissions(List<Gap> gaps, RecordReader reader) {
        return AccessOmissions.newBuilder()
                .addAllGaps(gaps.stream()
                        .limit(MAX_OMISSIONS)
                        .map(ReportMapping::toProto)
                        .toList())
                .addAllDamagedFiles(
                        reader.damaged().stream().limit(MAX_OMISSIONS).toList())
                .setExpiredRevision(reader.expired())
                .build();
    }

    private static AccessOmissions.Gap toProto(Gap gap) {
        AccessOmissions.Gap.Builder message = AccessOmissions.Gap.newBuilder()
                .setFirstRevision(gap.first())
                .setLastRevision(gap.last())
                .setEndTime(time(gap.endTime()));
        return (gap.startTime() == 0 ? message : message.setStartTime(time(gap.startTime()))).build();
    }

    private static Timestamp time(long millis) {
        return Times.of(new LogTime(millis));
    }
}
