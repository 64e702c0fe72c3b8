package io.usher.core.state;

import io.usher.core.model.LogPosition;
import io.usher.core.model.audit.AuditEntry;
import io.usher.core.model.audit.AuditForgotten;
import io.usher.core.model.security.JoinToken;
import io.usher.core.model.security.KnownBrowser;
import io.usher.core.model.security.KnownGroups;
import io.usher.core.model.security.RoleTable;
import io.usher.core.model.security.SignIn;
import io.usher.core.state.factor.FactorView;
import io.usher.core.state.table.Enrollments;
import io.usher.core.state.table.LinkedAccounts;
import io.usher.core.state.table.Rotations;
import io.usher.core.state.table.UserRecords;
import java.util.Collection;
import java.util.Optional;

/** Queries on the role table, join tokens, sign-ins and the audit trail. Not thread-safe, as {@link BrokerView}. */
public interface SecurityView {

    /** The role table. May be kept. */
    RoleTable roles();

    /** Live view of the join tokens, in order of id. */
    Collection<JoinToken> joinTokens();

    /** A join token that was not revoked. */
    Optional<JoinToken> joinToken(LogPosition id);

    /** The holders of certificates from the site's CA. */
    Enrollments enrollments();

    /** The rotation of the site's CAs. */
    Rotations rotations();

    /** The sign-in of a token; it may have expired. */
    Optional<SignIn> signIn(String tokenSha256);

    /** All sign-ins. */
    UserRecords<SignIn> signIns();

    /** The groups that users had at their latest sign-in. */
    UserRecords<KnownGroups> knownGroups();

    /** The browsers in which users have signed in. */
    UserRecords<KnownBrowser> knownBrowsers();

    /** The accounts in directories and at providers to which user names belong. */
    LinkedAccounts linkedAccounts();

    /** The second factors of users and sign-ins. */
    FactorView secondFactors();

    /** Live view of the audit trail, in order of position. */
    Collection<AuditEntry> audit();

    /** The entries that are no longer kept. */
    AuditForgotten forgotten();

    /** The latest audit entry. */
    Optional<AuditEntry> latestAudit();
}
