package io.usher.node.api.audit;

import io.usher.core.command.FoundSite;
import io.usher.core.command.RecordLead;
import io.usher.core.command.RegisterBroker;
import io.usher.core.command.RunScheduleStep;
import io.usher.core.command.StandIn;
import io.usher.core.model.StoredNames;
import io.usher.core.model.audit.AuditChange;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.security.Origin;
import io.usher.core.state.SecurityImage;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.proto.v1.ListAuditEntriesRequest;
import io.usher.proto.v1.ListAuditEntriesResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which entries of the audit log a request lists, and in which order. */
record AuditListing(ListAuditEntriesRequest request) {

    /** A missing identity alone does not tell, since people have none on a site without TLS. */
    private static final Set<String> AUTOMATIC = Stream.of(
                    FoundSite.class, RecordLead.class, RegisterBroker.class, RunScheduleStep.class, StandIn.class)
            .map(StoredNames::of)
            .collect(Collectors.toUnmodifiableSet());

    /** An answer has each change twice, and clients accept 4 MiB. */
    private static final int CHARACTERS_OF_PAGE = 500_000;

    /** Tokens pass between brokers during an upgrade, so the filters keep their form. */
    Page page() {
        List<String> filters = new ArrayList<>(List.of(
                request.getIdentity(),
                request.getCommand(),
                request.getObject(),
                Long.toString(request.getAfterRevision()),
                Long.toString(request.getStartTime().getSeconds())));
        if (request.getNewestFirst()
                || request.getOmitAutomatic()
                || !request.getTextContains().isEmpty()) {
            filters.add(request.getNewestFirst() + " " + request.getOmitAutomatic() + " " + request.getTextContains());
        }
        return Page.of(
                request.getPageSize(), request.getPageToken(), "ListAuditEntries", filters.toArray(String[]::new));
    }

    /** Answers from all entries that are kept, in the order of their chain. */
    ListAuditEntriesResponse.Builder query(List<AuditEntry> kept, Page page) {
        // Changes that were made together have positions behind those of later commands in the same log entry.
        Comparator<AuditEntry> oldestFirst = Comparator.comparing(AuditEntry::position);
        List<AuditEntry> matching = kept.stream()
                .filter(this::isWanted)
                .sorted(request.getNewestFirst() ? oldestFirst.reversed() : oldestFirst)
                .toList();
        Listing<AuditEntry> listing = Listing.of(page, matching, this::key, entry -> true)
                .within(CHARACTERS_OF_PAGE, AuditListing::characters, this::key);
        ListAuditEntriesResponse.Builder response = ListAuditEntriesResponse.newBuilder()
                .addAllEntries(listing.map(AuditMapping::toProto).objects())
                .setNextPageToken(listing.nextToken(page))
                .setTotalSize(matching.size())
                .addAllRevertedPositions(reverted(listing.objects(), kept));
        if (request.getVerify()) {
            SecurityImage.firstBroken(kept)
                    .ifPresent(
                            entry -> response.setBrokenPosition(entry.position().toString()));
        }
        return response;
    }

    private static int characters(AuditEntry entry) {
        return entry.changes().stream()
                .mapToInt(change -> change.object().length()
                        + change.field().length()
                        + change.before().length()
                        + change.after().length())
                .sum();
    }

    private static List<String> reverted(List<AuditEntry> listed, List<AuditEntry> kept) {
        Set<?> undone = kept.stream()
                .flatMap(entry -> entry.origin().flatMap(Origin::reverts).stream())
                .collect(Collectors.toSet());
        return listed.stream()
                .map(AuditEntry::position)
                .filter(undone::contains)
                .map(Object::toString)
                .toList();
    }

    /** Formats positions so that their text order is that of the list. */
    private String key(AuditEntry entry) {
        long index = entry.position().index();
        int ordinal = entry.position().ordinal();
        return request.getNewestFirst()
                ? HexFormat.of().toHexDigits(~index) + HexFormat.of().toHexDigits(~ordinal)
                : String.format(Locale.ROOT, "%019d-%010d", index, ordinal);
    }

    private boolean isWanted(AuditEntry entry) {
        String identity = entry.origin().map(Origin::identity).orElse("");
        long start = request.getStartTime().getSeconds() * 1_000
                + request.getStartTime().getNanos() / 1_000_000;
        return entry.position().index() > request.getAfterRevision()
                && entry.time().epochMillis() >= start
                && (request.getIdentity().isEmpty() || identity.equals(request.getIdentity()))
                && (request.getCommand().isEmpty() || entry.command().equals(request.getCommand()))
                && (request.getObject().isEmpty() || objects(entry).anyMatch(request.getObject()::equals))
                && !(request.getOmitAutomatic() && identity.isEmpty() && AUTOMATIC.contains(entry.command()))
                && (hasText(identity) || objects(entry).anyMatch(this::hasText));
    }

    private boolean hasText(String name) {
        return name.toLowerCase(Locale.ROOT).contains(request.getTextContains().toLowerCase(Locale.ROOT));
    }

    private static Stream<String> objects(AuditEntry entry) {
        return entry.changes().stream().map(AuditChange::object);
    }
}
