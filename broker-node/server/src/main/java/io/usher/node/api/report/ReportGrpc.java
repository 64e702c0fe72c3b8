package io.usher.node.api.report;

import io.grpc.stub.StreamObserver;
import io.usher.core.command.Refusal.Detail;
import io.usher.core.model.LogPosition;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.Role;
import io.usher.core.state.BrokerView;
import io.usher.node.accessrecord.AccessEvent;
import io.usher.node.accessrecord.AccessKind;
import io.usher.node.accessrecord.AccessRecord;
import io.usher.node.accessrecord.EventFilter;
import io.usher.node.accessrecord.EventPosition;
import io.usher.node.accessrecord.Gap;
import io.usher.node.accessrecord.RecordReader;
import io.usher.node.accessrecord.RecordReader.EventPage;
import io.usher.node.accessrecord.RowKeys;
import io.usher.node.accessrecord.RowKeys.Grouping;
import io.usher.node.accessrecord.Totals;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Page;
import io.usher.node.api.caller.AccessTable;
import io.usher.node.api.caller.Caller;
import io.usher.node.api.caller.Denial;
import io.usher.node.api.error.ApiException;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.api.mapping.EnumMapping;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Freshness;
import io.usher.node.replication.ReadResult;
import io.usher.proto.v1.ErrorReason;
import io.usher.proto.v1.ListAccessEventsRequest;
import io.usher.proto.v1.ListAccessEventsResponse;
import io.usher.proto.v1.ListAccessTotalsRequest;
import io.usher.proto.v1.ListAccessTotalsResponse;
import io.usher.proto.v1.ListSignInProblemsRequest;
import io.usher.proto.v1.ListSignInProblemsResponse;
import io.usher.proto.v1.ReadConsistency;
import io.usher.proto.v1.ReportServiceGrpc;
import io.usher.proto.v1.ResponseHeader;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Serves the gRPC service for the access record. */
public final class ReportGrpc extends ReportServiceGrpc.ReportServiceImplBase {
    private static final EnumMapping<Grouping, ListAccessTotalsRequest.Grouping> GROUPINGS =
            EnumMapping.of(Grouping.class, ListAccessTotalsRequest.Grouping.class, "GROUPING_");

    private static final int DEFAULT_TOTALS = 1_000;

    /** More than in other lists, since each page reads the whole period. */
    private static final int MAX_TOTALS = 5_000;

    private static final int MAX_PROBLEMS = 10;
    private static final Duration PROBLEM_PERIOD = Duration.ofDays(7);
    private static final Set<AccessKind> ATTEMPTS = Set.of(
            AccessKind.SIGN_IN,
            AccessKind.SIGN_IN_FAILED,
            AccessKind.SECOND_FACTOR_MISSING,
            AccessKind.SECOND_FACTOR_FAILED,
            AccessKind.LOGON_FAILED,
            AccessKind.SESSION_END);

    private final Calls calls;
    private final AccessRecord record;
    private final Predicate<Gap> isUnfillable;

    /** @param isUnfillable whether the other brokers were asked for the events of a gap in vain */
    public ReportGrpc(Calls calls, AccessRecord record, Predicate<Gap> isUnfillable) {
        this.calls = calls;
        this.record = record;
        this.isUnfillable = isUnfillable;
    }

    /** What a request reads of the record. */
    private record Scope(EventFilter filter, EventPosition after, ReadConsistency consistency) {}

    @FunctionalInterface
    private interface Report<R> {
        R of(RecordReader reader, ResponseHeader header, List<Gap> gaps);
    }

    @Override
    public void listAccessEvents(ListAccessEventsRequest request, StreamObserver<ListAccessEventsResponse> observer) {
        calls.answer(observer, call -> {
            int size = Page.of(request.getPageSize(), "", "ListAccessEvents").size();
            boolean isBackwards = request.getNewestFirst();
            FieldChecks checks = new FieldChecks();
            Supplier<EventFilter> wanted =
                    ReportMapping.filter(request.getFilter(), request.getWithoutNames(), call.names(), checks);
            EventPosition from = checks.required(
                    "after_position",
                    () -> request.getAfterPosition().isEmpty()
                            ? EventPosition.endOf(isBackwards ? Long.MAX_VALUE : 0)
                            : EventPosition.parse(request.getAfterPosition()));
            EventFilter filter = wanted.get();
            Scope scope = new Scope(filter, isBackwards ? EventPosition.endOf(0) : from, request.getConsistency());
            return read(call, scope, (reader, header, gaps) -> {
                EventPage page = isBackwards
                        ? reader.newest(filter, from, size, call.deadline())
                        : reader.oldest(filter, from, size, call.deadline());
                return events(page, request.getWithoutNames())
                        .setHeader(header)
                        .setOmissions(ReportMapping.omissions(gaps, reader))
                        .build();
            });
        });
    }

    private static ListAccessEventsResponse.Builder events(EventPage page, boolean withoutNames) {
        ListAccessEventsResponse.Builder response = ListAccessEventsResponse.newBuilder()
                .setNextPosition(page.next().toString())
                .setHasMore(page.hasMore());
        for (AccessEvent event : page.events()) {
            response.addEvents(ReportMapping.toProto(withoutNames ? event.withoutNames() : event));
        }
        return response;
    }

    @Override
    public void listSignInProblems(
            ListSignInProblemsRequest request, StreamObserver<ListSignInProblemsResponse> observer) {
        calls.answer(observer, call -> {
            String user = new FieldChecks().required("user", () -> call.names().user(Names.user(request.getUser())));
            long start = calls.logTime().epochMillis() - PROBLEM_PERIOD.toMillis();
            EventFilter filter =
                    new EventFilter(start, Long.MAX_VALUE, ATTEMPTS, call.names(), user, "", "", Optional.empty());
            Scope scope = new Scope(filter, EventPosition.endOf(0), request.getConsistency());
            return read(call, scope, (reader, header, gaps) -> {
                EventPage page =
                        reader.newest(filter, EventPosition.endOf(Long.MAX_VALUE), MAX_PROBLEMS, call.deadline());
                return ListSignInProblemsResponse.newBuilder()
                        .setHeader(header)
                        .addAllEvents(page.events().stream()
                                .takeWhile(event -> event.kind() != AccessKind.SIGN_IN)
                                .filter(event -> event.kind() != AccessKind.SESSION_END
                                        || event.detail().equals("crashed"))
                                .map(ReportMapping::toProto)
                                .toList())
                        .setOmissions(ReportMapping.omissions(gaps, reader))
                        .build();
            });
        });
    }

    @Override
    public void listAccessTotals(ListAccessTotalsRequest request, StreamObserver<ListAccessTotalsResponse> observer) {
        calls.answer(observer, call -> {
            requireRoleForNames(request);
            Page page = page(request);
            FieldChecks checks = new FieldChecks();
            Supplier<EventFilter> filter =
                    ReportMapping.filter(request.getFilter(), request.getWithoutNames(), call.names(), checks);
            Supplier<Grouping> grouping = checks.check("grouping", () -> grouping(request));
            ZoneId zone = checks.required("time_zone", () -> ReportMapping.zone(request.getTimeZone()));
            Scope scope = new Scope(filter.get(), EventPosition.endOf(0), request.getConsistency());
            return call.read(Freshness.STALE, view -> memberships(view, grouping.get()))
                    .thenApply(
                            known -> new RowKeys(grouping.get(), scope.filter().names(), zone, known.value()))
                    .thenApply(keys -> new Totals(keys, scope.filter(), page.after(), page.size()))
                    .thenCompose(totals -> read(call, scope, (reader, header, gaps) -> {
                        reader.count(totals, call.deadline());
                        return totals(totals, page)
                                .setHeader(header)
                                .setOmissions(ReportMapping.omissions(gaps, reader))
                                .build();
                    }));
        });
    }

    private static List<KnownGroups> memberships(BrokerView view, Grouping grouping) {
        return grouping == Grouping.GROUP
                ? List.copyOf(view.security().knownGroups().all())
                : List.of();
    }

    private static ListAccessTotalsResponse.Builder totals(Totals totals, Page page) {
        List<Totals.Row> rows = totals.rows();
        return ListAccessTotalsResponse.newBuilder()
                .addAllTotals(rows.stream().map(ReportMapping::toProto).toList())
                .setNextPageToken(totals.hasMore() ? token(page, rows.getLast().key()) : "");
    }

    /** Monitoring has the role auditor, and must not learn who worked when. */
    private static void requireRoleForNames(ListAccessTotalsRequest request) {
        Caller caller = Caller.current();
        Set<Role> needed = AccessTable.rolesOf(
                        ReportServiceGrpc.getListAccessEventsMethod().getFullMethodName())
                .orElseThrow();
        if (!request.getWithoutNames() && !caller.hasAny(needed)) {
            throw Denial.of("a report with names", needed, caller)
                    .because("operators and auditors get totals without names, as with --without-names");
        }
    }

    private static Grouping grouping(ListAccessTotalsRequest request) {
        Grouping grouping = GROUPINGS.toCore(request.getGrouping());
        // On Linux, each user has a group of the same name.
        if ((grouping == Grouping.USER || grouping == Grouping.GROUP) && request.getWithoutNames()) {
            throw new IllegalArgumentException("must be resource, host or day in a report without names");
        }
        return grouping;
    }

    private static Page page(ListAccessTotalsRequest request) {
        Page page = Page.of(
                request.getPageSize(),
                request.getPageToken(),
                "ListAccessTotals",
                HexFormat.of().formatHex(request.getFilter().toByteArray()),
                request.getGrouping().name(),
                request.getTimeZone());
        int size = request.getPageSize() == 0 ? DEFAULT_TOTALS : Math.min(request.getPageSize(), MAX_TOTALS);
        return new Page(size, page.after().map(key -> key.substring(1)), page.arguments());
    }

    /** A key may be empty, and that of a token may not. */
    private static String token(Page page, String key) {
        return page.tokenAfter("/" + key);
    }

    private <R> CompletionStage<R> read(Call call, Scope scope, Report<R> report) {
        return call.read(scope.consistency(), BrokerView::applied).thenCompose(found -> {
            try {
                return record.read(reader -> report.of(reader, call.header(found), gaps(reader, scope, found)));
            } catch (RejectedExecutionException e) {
                throw ApiException.of(ErrorReason.ERROR_REASON_OVERLOADED, new Detail("detail", "reports are waiting"));
            }
        });
    }

    /** Sends the client to another broker while that one may have more, so that a stream skips nothing. */
    private List<Gap> gaps(RecordReader reader, Scope scope, ReadResult<LogPosition> found) {
        List<Gap> gaps = new ArrayList<>(reader.gaps(scope.filter(), scope.after()));
        boolean isStale = scope.consistency() == ReadConsistency.READ_CONSISTENCY_STALE;
        if (!isStale && !reader.isCurrent()) {
            throw notServing("unable to write its access record (a stale read shows what it has)");
        }
        if (!isStale && !gaps.stream().allMatch(isUnfillable)) {
            throw notServing("still copying its access record");
        }
        reader.gapUpTo(found.applied().index(), found.time().epochMillis()).ifPresent(gaps::add);
        return gaps;
    }

    private ApiException notServing(String why) {
        return ApiException.of(
                ErrorReason.ERROR_REASON_BROKER_NOT_SERVING,
                new Detail("broker", calls.headers().brokerId().value()),
                new Detail("found", why));
    }
}
