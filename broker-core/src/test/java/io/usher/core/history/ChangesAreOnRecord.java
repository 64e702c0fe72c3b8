package io.usher.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.core.command.Answer;
import io.usher.core.command.ChangeSettings;
import io.usher.core.command.CreateSignIn;
import io.usher.core.command.EndJobs;
import io.usher.core.model.LogPosition;
import io.usher.core.model.StoredNames;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.state.Limits;
import io.usher.core.state.SecurityImage;
import java.util.List;
import java.util.Optional;

/** Every change that somebody answers for is on record, once and chained to the one before; nothing else is. */
final class ChangesAreOnRecord implements Invariant {

    @Override
    public void check(Transition t) {
        List<AuditEntry> before = t.before().security().audit();
        List<AuditEntry> after = t.after().security().audit();
        boolean isChange = (!t.step().command().isExemptFromAudit() || isRename(t))
                && !t.isRepeated()
                && t.outcome().reply() instanceof Answer
                && (!t.outcome().events().isEmpty() || t.step().command() instanceof EndJobs);
        if (!isChange) {
            assertThat(after).isEqualTo(before);
            return;
        }
        assertThat(after.subList(0, before.size())).isEqualTo(before);
        if (t.step().command() instanceof ChangeSettings together) {
            checkEach(together, after.subList(before.size(), after.size()));
            return;
        }
        assertThat(after).hasSize(before.size() + 1);
        AuditEntry entry = after.get(before.size());
        assertThat(entry.position()).isEqualTo(t.step().position());
        assertThat(entry.command()).isEqualTo(StoredNames.of(t.step().command().getClass()));
        assertThat(entry.changes()).hasSizeLessThanOrEqualTo(Limits.AUDIT_CHANGES);
        assertThat(SecurityImage.firstBroken(after.subList(Math.max(0, before.size() - 1), after.size())))
                .isEmpty();
    }

    /** A sign-in is routine, unless its account had another name at the one before. */
    private static boolean isRename(Transition t) {
        return t.step().command() instanceof CreateSignIn signIn
                && t.view().names().distinct()
                && t.before().security().linkedAccounts().stream()
                        .filter(link -> signIn.account().equals(Optional.of(link.account())))
                        .reduce((earlier, later) -> later)
                        .filter(latest -> !t.view()
                                .names()
                                .isSame(latest.user(), signIn.claims().user()))
                        .isPresent();
    }

    /** Each change has an entry of its own, as if it had been made alone; one without effect has none. */
    private static void checkEach(ChangeSettings together, List<AuditEntry> entries) {
        assertThat(entries)
                .isNotEmpty()
                .hasSizeLessThanOrEqualTo(together.changes().size());
        for (AuditEntry entry : entries) {
            int part = entry.position().ordinal() / LogPosition.MAX_COMMANDS;
            assertThat(entry.command())
                    .isEqualTo(StoredNames.of(together.changes().get(part - 1).getClass()));
        }
    }
}
