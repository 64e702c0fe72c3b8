package io.usher.node.api.security;

import com.google.common.collect.Comparators;
import io.usher.core.model.LogTime;
import io.usher.core.model.security.CredentialKey;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.state.BrokerView;
import io.usher.node.condition.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Warns of credentials that have expired or soon will. */
public final class CredentialWarnings {

    private static final Duration MAX_NOTICE = Duration.ofDays(30);

    private CredentialWarnings() {}

    /** Returns one sentence for each such credential. */
    public static List<Problem> of(BrokerView view, LogTime now) {
        return view.roles().credentials().stream()
                .filter(credential -> isDue(credential, now))
                .map(credential -> warning(credential, now))
                .toList();
    }

    /** Whether it has at most 30 days, and at most a third of its lifetime, left. */
    public static boolean isDue(ProgramCredential credential, LogTime now) {
        Duration notice = Comparators.min(MAX_NOTICE, credential.lifetime().dividedBy(3));
        return !credential.current().isValid(now.plus(notice));
    }

    private static Problem warning(ProgramCredential credential, LogTime now) {
        CredentialKey key = credential.current();
        return new Problem(
                "credential " + credential.id() + (key.isValid(now) ? " expires at " : " expired at ")
                        + Instant.ofEpochMilli(key.expires().epochMillis()).truncatedTo(ChronoUnit.SECONDS),
                "run 'usher credential rotate " + credential.id() + "' and install the new files, or revoke it");
    }
}
