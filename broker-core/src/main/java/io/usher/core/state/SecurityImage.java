package io.usher.core.state;

import io.usher.core.model.AddedLater;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.audit.AuditForgotten;
import io.usher.core.model.gateway.AcmeChallenge;
import io.usher.core.model.gateway.Gateway;
import io.usher.core.model.security.Enrollment;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.KnownBrowser;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.LinkedAccount;
import io.usher.core.model.security.ProgramCredential;
import io.usher.core.model.security.RevokedHolder;
import io.usher.core.model.security.RoleGrant;
import io.usher.core.model.security.SignIn;
import io.usher.core.state.encoding.CanonicalEncoder;
import io.usher.core.state.factor.FactorImage;
import io.usher.core.state.table.RotationImage;
import java.util.List;
import java.util.Optional;

/**
 * The role table, the join tokens, the sign-ins and the audit trail. Gateways and ACME challenges are stored here, too:
 * moving them would change the state digest.
 *
 * @param roles the role table, in order of identity and role
 * @param audit the latest changes of accountable people, in order of position
 * @param forgotten older ones
 * @param joinTokens in order of id
 * @param revoked holders of revoked certificates, in order of time
 * @param signIns in order of id
 * @param knownGroups in order of id
 * @param knownBrowsers in order of id
 * @param linkedAccounts in order of id
 * @param enrollments in order of purpose, name and key
 * @param credentials of programs, in order of id
 * @param acmeChallenges in order of name
 * @param gateways in order of name
 * @param rotation of the site's CAs
 */
public record SecurityImage(
        List<RoleGrant> roles,
        List<AuditEntry> audit,
        AuditForgotten forgotten,
        @AddedLater(level = 3) List<JoinToken> joinTokens,
        @AddedLater(level = 3) List<RevokedHolder> revoked,
        @AddedLater(level = 3) List<SignIn> signIns,
        @AddedLater(level = 3) List<KnownGroups> knownGroups,
        @AddedLater(level = 4) List<KnownBrowser> knownBrowsers,
        @AddedLater(level = 4) List<LinkedAccount> linkedAccounts,
        @AddedLater(level = 4) List<Enrollment> enrollments,
        @AddedLater(level = 5) List<ProgramCredential> credentials,
        @AddedLater(level = 4) List<AcmeChallenge> acmeChallenges,
        @AddedLater(level = 4) List<Gateway> gateways,
        @AddedLater(level = 4) FactorImage factors,
        @AddedLater(level = 4) RotationImage rotation) {

    /** No roles and no changes. */
    public static final SecurityImage EMPTY = new SecurityImage(
            List.of(),
            List.of(),
            AuditForgotten.NONE,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            FactorImage.EMPTY,
            RotationImage.NONE);

    public SecurityImage {
        roles = List.copyOf(roles);
        audit = List.copyOf(audit);
        acmeChallenges = List.copyOf(acmeChallenges);
        gateways = List.copyOf(gateways);
        joinTokens = List.copyOf(joinTokens);
        revoked = List.copyOf(revoked);
        signIns = List.copyOf(signIns);
        knownGroups = List.copyOf(knownGroups);
        knownBrowsers = List.copyOf(knownBrowsers);
        linkedAccounts = List.copyOf(linkedAccounts);
        enrollments = List.copyOf(enrollments);
        credentials = List.copyOf(credentials);
    }

    /** The image for another site: tokens of a backup may have been revoked since it was made. */
    SecurityImage withoutTokens() {
        return new SecurityImage(
                roles,
                audit,
                forgotten,
                List.of(),
                revoked,
                List.of(),
                knownGroups,
                List.of(),
                linkedAccounts,
                enrollments,
                credentials,
                List.of(),
                gateways,
                factors.withoutTokens(),
                RotationImage.NONE);
    }

    /** The image with one more audit entry, chained to the ones before. */
    SecurityImage with(AuditEntry entry) {
        AuditTrail trail = new AuditTrail();
        trail.restore(audit, forgotten);
        trail.add(entry);
        return new SecurityImage(
                roles,
                List.copyOf(trail.entries()),
                trail.forgotten(),
                joinTokens,
                revoked,
                signIns,
                knownGroups,
                knownBrowsers,
                linkedAccounts,
                enrollments,
                credentials,
                acmeChallenges,
                gateways,
                factors,
                rotation);
    }

    /** The first of consecutive entries that is not chained to the one before it; empty when all are. */
    public static Optional<AuditEntry> firstBroken(List<AuditEntry> row) {
        CanonicalEncoder encoder = new CanonicalEncoder();
        for (int i = 1; i < row.size(); i++) {
            String expected = AuditTrail.hash(encoder, row.get(i - 1).hash(), row.get(i));
            if (!expected.equals(row.get(i).hash())) {
                return Optional.of(row.get(i));
            }
        }
        return Optional.empty();
    }
}
