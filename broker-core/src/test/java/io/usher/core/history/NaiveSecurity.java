package io.usher.core.history;

import io.usher.core.event.AccountsLinked;
import io.usher.core.event.AcmeChallengeCreated;
import io.usher.core.event.AcmeChallengeRemoved;
import io.usher.core.event.BrowserForgotten;
import io.usher.core.event.BrowserLearned;
import io.usher.core.event.CredentialChanged;
import io.usher.core.event.Event;
import io.usher.core.event.EventHandler;
import io.usher.core.event.GatewayChanged;
import io.usher.core.event.GatewayRemoved;
import io.usher.core.event.RenewalConfirmed;
import io.usher.core.event.RotationChanged;
import io.usher.core.event.SignInChanged;
import io.usher.core.model.LogPosition;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.audit.AuditForgotten;
import io.usher.core.model.authority.RenewedKey;
import io.usher.core.model.authority.Rotation;
import io.usher.core.model.factor.SignInFactor;
import io.usher.core.model.factor.UserFactors;
import io.usher.core.model.gateway.AcmeChallenge;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.gateway.GatewayId;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.KnownBrowser;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.LinkedAccount;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.SignIn;
import io.usher.core.state.Limits;
import io.usher.core.state.SecurityImage;
import io.usher.core.state.StateImage;
import io.usher.core.state.factor.FactorImage;
import io.usher.core.state.table.RotationImage;
import io.usher.core.transcript.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The part of {@link NaiveTables} about roles, tokens, sign-ins and the audit trail. */
abstract class NaiveSecurity implements EventHandler {

    private final List<RoleGrant> roles;
    private final List<AuditEntry> audit;
    private final List<RevokedHolder> revoked;
    private final SortedMap<LogPosition, JoinToken> joinTokens;
    private final List<SignIn> signIns;
    private final List<KnownGroups> knownGroups;
    private final List<KnownBrowser> knownBrowsers;
    private final List<LinkedAccount> linkedAccounts;
    private final SortedMap<LogPosition, UserFactors> userFactors;
    private final SortedMap<LogPosition, SignInFactor> signInFactors;
    private final List<Enrollment> enrollments;
    private final SortedMap<String, ProgramCredential> credentials = new TreeMap<>();
    private Optional<Rotation> rotation;
    private final List<RenewedKey> renewed;
    private final SortedMap<String, AcmeChallenge> acmeChallenges = new TreeMap<>();
    private final SortedMap<GatewayId, Gateway> gateways = new TreeMap<>();

    NaiveSecurity(SecurityImage image) {
        image.acmeChallenges().forEach(challenge -> acmeChallenges.put(challenge.name(), challenge));
        image.gateways().forEach(gateway -> gateways.put(gateway.id(), gateway));
        roles = new ArrayList<>(image.roles());
        audit = new ArrayList<>(image.audit());
        revoked = new ArrayList<>(image.revoked());
        joinTokens = NaiveTables.table(image.joinTokens(), JoinToken::id);
        signIns = new ArrayList<>(image.signIns());
        knownGroups = new ArrayList<>(image.knownGroups());
        knownBrowsers = new ArrayList<>(image.knownBrowsers());
        linkedAccounts = new ArrayList<>(image.linkedAccounts());
        userFactors = NaiveTables.table(image.factors().users(), UserFactors::id);
        signInFactors = NaiveTables.table(image.factors().signIns(), SignInFactor::signIn);
        enrollments = new ArrayList<>(image.enrollments());
        image.credentials().forEach(known -> credentials.put(known.id().value(), known));
        rotation = image.rotation().latest();
        renewed = new ArrayList<>(image.rotation().renewed());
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
                roles,
                audit,
                AuditForgotten.NONE,
                List.copyOf(joinTokens.values()),
                revoked,
                signIns,
                knownGroups,
                knownBrowsers,
                linkedAccounts,
                enrollments,
                List.copyOf(credentials.values()),
                List.copyOf(acmeChallenges.values()),
                List.copyOf(gateways.values()),
                new FactorImage(List.copyOf(userFactors.values()), List.copyOf(signInFactors.values())),
                new RotationImage(rotation, renewed));
    }

    @Override
    public void handle(Event.RoleGranted event) {
        roles.add(event.grant());
        roles.sort(Comparator.comparing(RoleGrant::identity).thenComparing(RoleGrant::role));
    }

    @Override
    public void handle(Event.GatewayEvent event) {
        if (event instanceof GatewayChanged e) {
            gateways.put(e.gateway().id(), e.gateway());
        } else if (event instanceof GatewayRemoved e) {
            gateways.remove(e.gateway());
        } else if (event instanceof AcmeChallengeCreated e) {
            acmeChallenges.put(e.challenge().name(), e.challenge());
        } else if (event instanceof AcmeChallengeRemoved e) {
            acmeChallenges.remove(e.name());
        }
    }

    @Override
    public void handle(Event.RoleRevoked event) {
        roles.remove(event.grant());
    }

    @Override
    public void handle(Event.CertificatesRevoked event) {
        RevokedHolder holder = event.holder();
        long over = holder.until().epochMillis() - Duration.ofDays(91).toMillis();
        boolean forgets = revoked.size() >= Limits.REVOKED_HOLDERS / 2;
        revoked.removeIf(other -> (forgets && other.until().epochMillis() <= over)
                || (other.name() + " " + other.unit()).equals(holder.name() + " " + holder.unit()));
        revoked.add(holder);
    }

    @Override
    public void handle(Event.EnrollmentChanged event) {
        Enrollment next = event.enrollment();
        enrollments.removeIf(other -> other.purpose() == next.purpose()
                && other.name().equals(next.name())
                && (next.purpose() != JoinPurpose.USER || other.keySha256().equals(next.keySha256())));
        enrollments.add(next);
        enrollments.sort(Comparator.comparing(Enrollment::purpose)
                .thenComparing(Enrollment::name)
                .thenComparing(known -> known.keySha256().orElse("")));
    }

    @Override
    public void handle(Event.EnrollmentForgotten event) {
        enrollments.remove(event.enrollment());
    }

    @Override
    public void handle(CredentialChanged event) {
        credentials.remove(event.id().value());
        event.credential().ifPresent(next -> credentials.put(next.id().value(), next));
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
    public void handle(Event.SecondFactorsChanged event) {
        userFactors.put(event.factors().id(), event.factors());
    }

    @Override
    public void handle(Event.SignInFactorChanged event) {
        signInFactors.put(event.progress().signIn(), event.progress());
    }

    @Override
    public void handle(Event.SignInEvent event) {
        if (event instanceof SignInChanged e) {
            signIns.replaceAll(signIn -> signIn.id().equals(e.signIn().id()) ? e.signIn() : signIn);
        } else if (event instanceof BrowserLearned e) {
            knownBrowsers.add(e.known());
        } else if (event instanceof BrowserForgotten e) {
            knownBrowsers.removeIf(known -> known.id().equals(e.known()));
        } else if (event instanceof AccountsLinked e) {
            linkedAccounts.removeIf(linked -> e.removed().contains(linked.id()));
            e.added().ifPresent(linkedAccounts::add);
        }
    }

    @Override
    public void handle(Event.SignInRemoved event) {
        signInFactors.remove(event.signIn());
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

    @Override
    public void handle(RotationChanged event) {
        rotation = Optional.of(event.rotation());
        renewed.clear();
    }

    @Override
    public void handle(RenewalConfirmed event) {
        renewed.add(event.key());
        renewed.sort(Comparator.comparing(RenewedKey::keySha256));
    }
}
