package io.usher.core.history;

import io.usher.core.event.Event;
import io.usher.core.event.EventHandler;
import io.usher.core.model.LogPosition;
import io.usher.core.model.security.AuditEntry;
import io.usher.core.model.security.AuditForgotten;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.SignIn;
import io.usher.core.state.SecurityImage;
import io.usher.core.state.StateImage;
import io.usher.core.transcript.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;

/** The part of {@link NaiveTables} about roles, tokens, sign-ins and the audit trail. */
abstract class NaiveSecurity implements EventHandler {

    private final List<RoleGrant> roles;
    private final List<AuditEntry> audit;
    private final List<RevokedHolder> revoked;
    private final SortedMap<LogPosition, JoinToken> joinTokens;
    private final List<SignIn> signIns;
    private final List<KnownGroups> knownGroups;

    NaiveSecurity(SecurityImage image) {
        roles = new ArrayList<>(image.roles());
        audit = new ArrayList<>(image.audit());
        revoked = new ArrayList<>(image.revoked());
        joinTokens = NaiveTables.table(image.joinTokens(), JoinToken::id);
        signIns = new ArrayList<>(image.signIns());
        knownGroups = new ArrayList<>(image.knownGroups());
    }

    /** Takes the entry over that the step left, if it left one: what is in it has its own invariant. */
    void takeAudit(Step step, StateImage after) {
        after.security().audit().stream()
                // Of several changes that are made together, each has an entry.
                .filter(entry -> entry.position().isOf(step.position()))
                .forEach(audit::add);
    }

    SecurityImage security() {
        return new SecurityImage(
                roles, audit, AuditForgotten.NONE, List.copyOf(joinTokens.values()), revoked, signIns, knownGroups);
    }

    @Override
    public void handle(Event.RoleGranted event) {
        roles.add(event.grant());
        roles.sort(Comparator.comparing(RoleGrant::identity).thenComparing(RoleGrant::role));
    }

    @Override
    public void handle(Event.RoleRevoked event) {
        roles.remove(event.grant());
    }

    @Override
    public void handle(Event.CertificatesRevoked event) {
        RevokedHolder holder = event.holder();
        long over = holder.until().epochMillis() - Duration.ofDays(91).toMillis();
        revoked.removeIf(other -> other.until().epochMillis() <= over
                || (other.name() + " " + other.unit()).equals(holder.name() + " " + holder.unit()));
        revoked.add(holder);
    }

    @Override
    public void handle(Event.JoinTokenChanged event) {
        joinTokens.put(event.token().id(), event.token());
    }

    @Override
    public void handle(Event.JoinTokenRemoved event) {
        joinTokens.remove(event.token());
    }

    @Override
    public void handle(Event.SignInCreated event) {
        signIns.add(event.signIn());
    }

    @Override
    public void handle(Event.SignInRemoved event) {
        signIns.removeIf(signIn -> signIn.id().equals(event.signIn()));
    }

    @Override
    public void handle(Event.GroupsLearned event) {
        knownGroups.add(event.known());
    }

    @Override
    public void handle(Event.GroupsForgotten event) {
        knownGroups.removeIf(known -> known.id().equals(event.known()));
    }
}
