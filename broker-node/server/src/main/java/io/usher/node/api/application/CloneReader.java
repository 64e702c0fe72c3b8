package io.usher.node.api.application;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.usher.core.model.host.Host;
import io.usher.node.replication.Deadline;
import io.usher.proto.v1.ApplicationAnswer;
import io.usher.proto.v1.ApplicationAnswer.Entry;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.StoredCatalog;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/** Asks one clone for the parts of a catalog. Blocks, each part for a limited time. */
record CloneReader(HostSurvey survey, Host source) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_ICON_BYTES = 16 << 10;
    private static final int MAX_BYTES_OF_ICONS = 2 << 20;

    /** Returns whether the list was read. The icons of an unchanged list stay. */
    boolean readList(StoredCatalog.Builder catalog) throws ExecutionException, InterruptedException {
        Deadline deadline = Deadline.after(TIMEOUT);
        HostSurvey.Result digests = survey.askAll(List.of(source), PoolCatalog.DIGEST, deadline)
                .toCompletableFuture()
                .get();
        ApplicationAnswer answer = digests.answers().get(source.id());
        if (answer == null) {
            return false;
        }
        catalog.setSessionHelperProblem(digests.helperProblems().getOrDefault(source.id(), ""));
        if (catalog.hasList() && catalog.getList().getDigest().equals(answer.getDigest())) {
            return true;
        }
        Optional<ApplicationAnswer> list = new PoolCatalog(survey)
                .listOf(source.id(), answer.getDigest(), deadline)
                .toCompletableFuture()
                .get();
        list.ifPresent(found ->
                catalog.setList(withoutUnknownFields(found)).clearIcons().clearPrograms());
        return list.isPresent();
    }

    /** They would be stored, and no limit covers them. */
    private static ApplicationAnswer withoutUnknownFields(ApplicationAnswer list) {
        ApplicationAnswer.Builder known = list.toBuilder();
        known.getEntriesBuilderList().forEach(entry -> entry.setUnknownFields(UnknownFieldSet.getDefaultInstance()));
        return known.build();
    }

    /** Returns whether the clone has answered for all of them. */
    boolean readPrograms(StoredCatalog.Builder catalog, List<String> programs)
            throws ExecutionException, InterruptedException {
        Deadline deadline = Deadline.after(TIMEOUT);
        for (String program : programs) {
            var check = ApplicationQuestion.Check.newBuilder().setProgram(program);
            Optional<ApplicationAnswer> answer =
                    ask(ApplicationQuestion.newBuilder().setCheck(check), deadline);
            if (answer.isEmpty()) {
                return false;
            }
            catalog.putPrograms(program, answer.get().getInstalled());
        }
        return true;
    }

    /** Reads those that are missing, and returns whether none is left. */
    boolean readIcons(StoredCatalog.Builder catalog) throws ExecutionException, InterruptedException {
        Deadline deadline = Deadline.after(TIMEOUT);
        int room = MAX_BYTES_OF_ICONS
                - catalog.getIconsMap().values().stream()
                        .mapToInt(ByteString::size)
                        .sum();
        for (Entry entry : catalog.getList().getEntriesList()) {
            if (entry.getHasIcon() && !catalog.containsIcons(entry.getId())) {
                Optional<ApplicationAnswer> answer =
                        ask(ApplicationQuestion.newBuilder().setIconOf(entry.getId()), deadline);
                if (answer.isEmpty()) {
                    return false;
                }
                ByteString png = answer.get().getIcon();
                ByteString kept = png.size() <= Math.min(room, MAX_ICON_BYTES) ? png : ByteString.EMPTY;
                catalog.putIcons(entry.getId(), kept);
                room -= kept.size();
            }
        }
        return true;
    }

    private Optional<ApplicationAnswer> ask(ApplicationQuestion.Builder question, Deadline deadline)
            throws ExecutionException, InterruptedException {
        return survey.ask(source.id(), question.build(), deadline)
                .toCompletableFuture()
                .get();
    }
}
