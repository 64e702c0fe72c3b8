package io.usher.node.api.application;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.usher.core.model.host.Host;
import io.usher.core.model.host.HostId;
import io.usher.node.api.mapping.Names;
import io.usher.node.replication.Deadline;
import io.usher.node.wire.ApplicationLists;
import io.usher.proto.v1.ApplicationAnswer;
import io.usher.proto.v1.ApplicationAnswer.Entry;
import io.usher.proto.v1.ApplicationAnswer.Skipped;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.InstalledApplication;
import io.usher.proto.v1.ListInstalledApplicationsResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the applications of a pool. Hosts of a pool are mostly alike, so each is asked only for a digest, and each
 * distinct list is read from one of them. A list has to match its digest: no host can forge another's list.
 */
record PoolCatalog(HostSurvey survey) {
    private static final int MAX_DISTINCT_LISTS = 64;
    private static final int MAX_APPLICATIONS = 1_000;
    /** Hosts that are asked for one list, one after the other. */
    private static final int MAX_ATTEMPTS = 2;

    static final ApplicationQuestion DIGEST = ApplicationQuestion.newBuilder()
            .setDigest(ApplicationQuestion.Digest.getDefaultInstance())
            .build();

    /** Hosts with the same applications, in order of id, and the one that sent the list. */
    private record Group(List<HostId> hosts, HostId source, Map<String, Entry> entries, List<Skipped> skipped) {}

    CompletionStage<ListInstalledApplicationsResponse.Builder> list(List<Host> hosts, Deadline deadline) {
        return survey.askAll(hosts, DIGEST, share(deadline, 2)).thenCompose(digests -> {
            List<CompletableFuture<Optional<Group>>> groups = byDigest(digests).entrySet().stream()
                    .sorted(Comparator.comparingInt((Map.Entry<ByteString, List<HostId>> same) ->
                                    -same.getValue().size())
                            .thenComparing(same -> same.getValue().get(0).value()))
                    .limit(MAX_DISTINCT_LISTS)
                    .map(same ->
                            read(same.getKey(), same.getValue(), 0, deadline).toCompletableFuture())
                    .toList();
            return CompletableFuture.allOf(groups.toArray(CompletableFuture<?>[]::new))
                    .thenApply(all -> merge(
                            digests,
                            groups.stream()
                                    .flatMap(group -> group.join().stream())
                                    .toList()));
        });
    }

    private static Deadline share(Deadline deadline, int parts) {
        return Deadline.after(deadline.remaining().dividedBy(parts));
    }

    private static Map<ByteString, List<HostId>> byDigest(HostSurvey.Result digests) {
        Map<ByteString, List<HostId>> hosts = new HashMap<>();
        digests.answers().entrySet().stream()
                .sorted(Comparator.comparing(answer -> answer.getKey().value()))
                .forEach(answer -> hosts.computeIfAbsent(answer.getValue().getDigest(), digest -> new ArrayList<>())
                        .add(answer.getKey()));
        return hosts;
    }

    private CompletionStage<Optional<Group>> read(
            ByteString digest, List<HostId> hosts, int attempt, Deadline deadline) {
        int attemptsLeft = Math.min(hosts.size(), MAX_ATTEMPTS) - attempt;
        if (attemptsLeft == 0) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        HostId source = hosts.get(attempt);
        return listOf(source, digest, share(deadline, attemptsLeft)).thenCompose(list -> {
            if (list.isEmpty()) {
                return read(digest, hosts, attempt + 1, deadline);
            }
            Map<String, Entry> byId = list.get().getEntriesList().stream()
                    .collect(Collectors.toMap(Entry::getId, entry -> entry, (first, second) -> first));
            return CompletableFuture.completedFuture(
                    Optional.of(new Group(hosts, source, byId, list.get().getSkippedList())));
        });
    }

    /** Returns the whole list of a host with its digest; empty if it is late, invalid or has another digest. */
    CompletionStage<Optional<ApplicationAnswer>> listOf(HostId host, ByteString digest, Deadline deadline) {
        ApplicationAnswer empty =
                ApplicationAnswer.newBuilder().setDigest(digest).build();
        return pages(host, empty, deadline)
                .thenApply(found -> Optional.of(found)
                        .filter(list -> list.getEntriesList().stream().allMatch(ApplicationLists::isValid))
                        .filter(list ->
                                ApplicationLists.digest(list.getEntriesList()).equals(digest)));
    }

    /** Returns as much as the host sends within the limits. The digest shows whether that is all. */
    private CompletionStage<ApplicationAnswer> pages(HostId host, ApplicationAnswer before, Deadline deadline) {
        int known = before.getEntriesCount();
        ApplicationQuestion question =
                ApplicationQuestion.newBuilder().setListFrom(known).build();
        return survey.ask(host, question, deadline).thenCompose(answer -> {
            ApplicationAnswer page = answer.orElse(ApplicationAnswer.getDefaultInstance());
            ApplicationAnswer list = before.toBuilder()
                    .addAllEntries(Iterables.limit(page.getEntriesList(), ApplicationLists.MAX_ENTRIES - known))
                    .addAllSkipped(page.getSkippedList().stream()
                            .limit(ApplicationLists.MAX_SKIPPED - before.getSkippedCount())
                            .map(file -> ApplicationLists.skipped(file.getId(), file.getReason()))
                            .toList())
                    .build();
            return list.getEntriesCount() > known && page.getMore()
                    ? pages(host, list, deadline)
                    : CompletableFuture.completedFuture(list);
        });
    }

    private static ListInstalledApplicationsResponse.Builder merge(HostSurvey.Result digests, List<Group> groups) {
        Set<HostId> answered =
                groups.stream().flatMap(group -> group.hosts().stream()).collect(Collectors.toSet());
        List<HostId> unread = digests.answers().keySet().stream()
                .filter(host -> !answered.contains(host))
                .toList();
        Set<String> ids = groups.stream()
                .flatMap(group -> group.entries().keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        return ListInstalledApplicationsResponse.newBuilder()
                .addAllApplications(ids.stream()
                        .map(id -> application(id, groups))
                        .sorted(Comparator.comparingInt(
                                found -> found.getMissingHosts().getCount()))
                        .limit(MAX_APPLICATIONS)
                        .sorted(Comparator.comparing(InstalledApplication::getId))
                        .toList())
                .setAnsweredHostCount(answered.size())
                .setUnansweredHosts(HostSamples.of(Stream.concat(digests.unanswered().stream(), unread.stream())
                        .toList()))
                .setUnsupportedHosts(HostSamples.of(digests.unsupported()))
                .addAllWarnings(warnings(digests, unread, ids.size()))
                .addAllWarnings(skippedFiles(groups));
    }

    /** Names each problem once, with one of the hosts that have it. */
    private static List<String> skippedFiles(List<Group> groups) {
        Map<Skipped, HostId> hosts = new LinkedHashMap<>();
        for (Group group : groups) {
            for (Skipped file : group.skipped()) {
                hosts.putIfAbsent(file, group.source());
            }
        }
        return hosts.entrySet().stream()
                .limit(ApplicationLists.MAX_SKIPPED)
                .map(file -> "\"" + file.getKey().getId() + "\" is not listed on host " + file.getValue() + ": "
                        + file.getKey().getReason() + ".")
                .toList();
    }

    private static List<String> warnings(HostSurvey.Result digests, List<HostId> unread, int applications) {
        List<String> warnings = new ArrayList<>();
        if (!digests.unanswered().isEmpty()) {
            warnings.add("No answer from " + HostSamples.describe(digests.unanswered()) + ".");
        }
        if (!unread.isEmpty()) {
            warnings.add("The applications of " + HostSamples.describe(unread)
                    + " were not read: the list was late or invalid, or the pool has more than " + MAX_DISTINCT_LISTS
                    + " different lists.");
        }
        if (!digests.unsupported().isEmpty()) {
            warnings.add("No list from " + HostSamples.describe(digests.unsupported())
                    + ": listing applications needs a current agent on the session host itself.");
        }
        if (applications > MAX_APPLICATIONS) {
            warnings.add(
                    "Only the " + MAX_APPLICATIONS + " most common of " + applications + " applications are listed.");
        }
        return warnings;
    }

    private static InstalledApplication application(String id, List<Group> groups) {
        Map<List<String>, Integer> votes = new LinkedHashMap<>();
        List<HostId> missing = new ArrayList<>();
        int missingCount = 0;
        for (Group group : groups) {
            Entry entry = group.entries().get(id);
            if (entry == null) {
                missing.addAll(group.hosts().subList(0, Math.min(group.hosts().size(), HostSamples.MAX_NAMES)));
                missingCount += group.hosts().size();
            } else {
                votes.merge(
                        List.of(entry.getDisplayName(), entry.getCommandLine()),
                        group.hosts().size(),
                        Integer::sum);
            }
        }
        List<String> common =
                Collections.max(votes.entrySet(), Map.Entry.comparingByValue()).getKey();
        return InstalledApplication.newBuilder()
                .setId(id)
                .setDisplayName(common.get(0))
                .setCommandLine(common.get(1))
                .setIconHost(groups.stream()
                        .filter(group -> group.entries()
                                .getOrDefault(id, Entry.getDefaultInstance())
                                .getHasIcon())
                        .map(group -> Names.of(group.source()))
                        .findFirst()
                        .orElse(""))
                .setMissingHosts(HostSamples.of(missing).toBuilder().setCount(missingCount))
                .build();
    }
}
