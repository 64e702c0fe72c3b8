package io.usher.core.state;

import io.usher.core.model.LogPosition;
import io.usher.core.model.security.AuditEntry;
import io.usher.core.model.security.AuditForgotten;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SignIn;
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

    void restore(SecurityImage image) {
        roles = new RoleTable(image.roles(), image.revoked());
        joinTokens.clear();
        image.joinTokens().forEach(this::put);
        image.signIns().forEach(this::put);
        image.knownGroups().forEach(knownGroups::put);
        trail.restore(image.audit(), image.forgotten());
    }

    SecurityImage image() {
        return new SecurityImage(
                roles.grants(),
                List.copyOf(trail.entries()),
                trail.forgotten(),
                List.copyOf(joinTokens.values()),
                roles.revoked(),
                List.copyOf(signIns.all()),
                List.copyOf(knownGroups.all()));
    }

    void putRoles(RoleTable changed) {
        roles = changed;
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

    void removeSignIn(LogPosition id) {
        signInsByToken.remove(signIns.remove(id).tokenSha256());
    }

    void name(NameForm names) {
        signIns.name(names);
        knownGroups.name(names);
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
    public Optional<SignIn> signIn(String tokenSha256) {
        return Optional.ofNullable(signInsByToken.get(tokenSha256));
    }

    @Override
    public UserRecords<SignIn> signIns() {
        return signIns;
    }

    @Override
    public UserRecords<KnownGroups> knownGroups() {
        return knownGroups;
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
