package io.usher.node.api.application;

import io.usher.core.model.pool.PoolId;
import io.usher.core.model.power.Machine;
import io.usher.proto.v1.ApplicationAnswer;
import io.usher.proto.v1.ApplicationAnswer.Entry;
import io.usher.proto.v1.ApplicationQuestion;
import io.usher.proto.v1.StoredCatalog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The applications of one version of a pool's template, without their icons. Immutable. */
final class TemplateCatalog {

    /** Pools do not share the catalog of a template, since one pool's hosts must not speak for another's. */
    record CatalogKey(PoolId pool, Machine template) {
        static CatalogKey of(StoredCatalog stored) {
            return new CatalogKey(new PoolId(stored.getPool()), new Machine(stored.getTemplate()));
        }
    }

    private final StoredCatalog stored;
    private final Map<String, Boolean> programs;

    TemplateCatalog(StoredCatalog whole) {
        stored = whole.toBuilder().clearIcons().build();
        programs = new HashMap<>(stored.getProgramsMap());
        // Agents list only applications whose program is installed.
        entries()
                .forEach(entry -> CommandProgram.of(entry.getCommandLine())
                        .ifPresent(program -> programs.putIfAbsent(program, true)));
    }

    long revision() {
        return stored.getRevision();
    }

    String helperProblem() {
        return stored.getSessionHelperProblem();
    }

    /** Returns the id of the application that has this command line. */
    Optional<String> applicationOf(String commandLine) {
        return entries().stream()
                .filter(entry -> entry.getCommandLine().equals(commandLine))
                .map(Entry::getId)
                .findFirst();
    }

    /** Whether it has both, each of which may be empty for none. Empty if no clone was asked about the program. */
    Optional<Boolean> has(String program, String application) {
        if (!application.isEmpty()
                && entries().stream().noneMatch(entry -> entry.getId().equals(application))) {
            return Optional.of(false);
        }
        return program.isEmpty() ? Optional.of(true) : Optional.ofNullable(programs.get(program));
    }

    /** Returns what a clone would answer, if that is known. The list has one page. */
    Optional<ApplicationAnswer> answer(ApplicationQuestion question) {
        ApplicationQuestion.Check check = question.getCheck();
        return switch (question.getQuestionCase()) {
            case DIGEST, LIST_FROM -> Optional.of(stored.getList());
            case CHECK ->
                has(check.getProgram(), check.getApplication())
                        .map(isInstalled -> ApplicationAnswer.newBuilder()
                                .setInstalled(isInstalled)
                                .build());
            case ICON_OF, QUESTION_NOT_SET -> Optional.empty();
        };
    }

    private List<Entry> entries() {
        return stored.getList().getEntriesList();
    }
}
