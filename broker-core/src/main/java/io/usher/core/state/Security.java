package io.usher.core.state;

import io.usher.core.event.AccountsLinked;
import io.usher.core.event.BrowserForgotten;
import io.usher.core.event.BrowserLearned;
import io.usher.core.event.Event;
import io.usher.core.event.SignInChanged;
import io.usher.core.model.LogPosition;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.audit.AuditForgotten;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.KnownBrowser;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SignIn;
import io.usher.core.state.factor.FactorTables;
import io.usher.core.state.factor.FactorView;
import io.usher.core.state.gateway.GatewayView;
import io.usher.core.state.table.AccountLinks;
import io.usher.core.state.table.EnrollmentTable;
import io.usher.core.state.table.Enrollments;
import io.usher.core.state.table.LinkedAccounts;
import io.usher.core.state.table.RotationTable;
import io.usher.core.state.table.Rotations;
import io.usher.core.state.table.UserRecords;
import io.usher.core.state.table.UserTable;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The role table, join tokens, sign-ins and the audit trail. */
final class Security implements SecurityView {

    private RoleTable roles = RoleTable.EMPTY;
    private final SortedMap<LogPosition, JoinToken> joinTokens = new TreeMap<>();
    private final AuditTrail trail = new AuditTrail();
    private final UserTable<SignIn> signIns = new UserTable<>();
    private final SortedMap<String, SignIn> signInsByToken = new TreeMap<>();
    final UserTable<KnownGroups> knownGroups = new UserTable<>();
    private final UserTable<KnownBrowser> knownBrowsers = new UserTable<>();
    private final AccountLinks linkedAccounts = new AccountLinks();
    final EnrollmentTable enrollments = new EnrollmentTable();
    final RotationTable rotations = new RotationTable();
    final FactorTables factors = new FactorTables();

    void restore(SecurityImage image) {
        roles = new RoleTable(image.roles(), image.revoked(), image.credentials(), roles.names(), roles.strict());
        joinTokens.clear();
        image.joinTokens().forEach(this::put);
        image.signIns().forEach(this::put);
        image.knownGroups().forEach(knownGroups::put);
        image.knownBrowsers().forEach(knownBrowsers::put);
        image.linkedAccounts().forEach(linkedAccounts::put);
        image.enrollments().forEach(enrollments::put);
        rotations.restore(image.rotation());
        factors.restore(image.factors());
        trail.restore(image.audit(), image.forgotten());
    }

    /** The image includes the gateways, because its layout is part of the state digest. */
    SecurityImage image(GatewayView gateways) {
        return new SecurityImage(
                roles.grants(),
                List.copyOf(trail.entries()),
                trail.forgotten(),
                List.copyOf(joinTokens.values()),
                roles.revoked(),
                List.copyOf(signIns.all()),
                List.copyOf(knownGroups.all()),
                List.copyOf(knownBrowsers.all()),
                List.copyOf(linkedAccounts.all()),
                enrollments.all(),
                roles.credentials(),
                List.copyOf(gateways.acmeChallenges()),
                List.copyOf(gateways.all()),
                factors.image(),
                rotations.image());
    }

    void putRoles(RoleTable changed) {
        roles = changed;
    }

    void revoke(RevokedHolder holder, FeatureLevel level) {
        roles = roles.revoking(holder, level.covers(FeatureLevel.LASTING_REVOCATIONS) ? Limits.REVOKED_HOLDERS / 2 : 0);
    }

    void put(JoinToken token) {
        joinTokens.put(token.id(), token);
    }

    void removeJoinToken(LogPosition id) {
        joinTokens.remove(id);
    }

    void put(SignIn signIn) {
        signIns.put(signIn);
        signInsByToken.put(signIn.tokenSha256(), signIn);
    }

    void apply(Event.SignInEvent event) {
        if (event instanceof SignInChanged e) {
            signIns.replace(e.signIn());
            signInsByToken.put(e.signIn().tokenSha256(), e.signIn());
        } else if (event instanceof BrowserLearned e) {
            knownBrowsers.put(e.known());
        } else if (event instanceof BrowserForgotten e) {
            knownBrowsers.remove(e.known());
        } else if (event instanceof AccountsLinked e) {
            e.removed().forEach(linkedAccounts::remove);
            e.added().ifPresent(linkedAccounts::put);
        }
    }

    void removeSignIn(LogPosition id) {
        factors.removeSignIn(id);
        signInsByToken.remove(signIns.remove(id).tokenSha256());
    }

    void name(NameForm names) {
        signIns.name(names);
        knownGroups.name(names);
        knownBrowsers.name(names);
        linkedAccounts.name(names);
        factors.name(names);
        roles = roles.with(names);
    }

    void record(AuditEntry entry) {
        trail.add(entry);
    }

    @Override
    public RoleTable roles() {
        return roles;
    }

    @Override
    public Collection<JoinToken> joinTokens() {
        return joinTokens.values();
    }

    @Override
    public Optional<JoinToken> joinToken(LogPosition id) {
        return Optional.ofNullable(joinTokens.get(id));
    }

    @Override
    public Rotations rotations() {
        return rotations;
    }

    @Override
    public Enrollments enrollments() {
        return enrollments;
    }

    @Override
    public Optional<SignIn> signIn(String tokenSha256) {
        return Optional.ofNullable(signInsByToken.get(tokenSha256));
    }

    @Override
    public UserRecords<SignIn> signIns() {
        return signIns;
    }

    @Override
    public UserRecords<KnownBrowser> knownBrowsers() {
        return knownBrowsers;
    }

    @Override
    public LinkedAccounts linkedAccounts() {
        return linkedAccounts;
    }

    @Override
    public UserRecords<KnownGroups> knownGroups() {
        return knownGroups;
    }

    @Override
    public FactorView secondFactors() {
        return factors;
    }

    @Override
    public Collection<AuditEntry> audit() {
        return trail.entries();
    }

    @Override
    public AuditForgotten forgotten() {
        return trail.forgotten();
    }

    @Override
    public Optional<AuditEntry> latestAudit() {
        return trail.latest();
    }
}
