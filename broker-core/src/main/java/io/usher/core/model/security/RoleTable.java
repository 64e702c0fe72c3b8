package io.usher.core.model.security;

import io.usher.core.model.LogTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The roles of all identities.
 *
 * @param grants in order of identity and role, each once
 * @param revoked those whose certificates give them no role, in order of time
 * @param credentials of programs, in order of id
 * @param names which names denote the same user or group
 * @param strict whether the site is strict: a machine then gets no role of people by its common name
 */
public record RoleTable(
        List<RoleGrant> grants,
        List<RevokedHolder> revoked,
        List<ProgramCredential> credentials,
        NameForm names,
        boolean strict) {

    /** No roles. */
    public static final RoleTable EMPTY = new RoleTable(List.of(), List.of(), List.of(), NameForm.TO_THE_LETTER, false);

    /** The roles with which a caller acts neither as a machine of the site nor for other users. */
    public static final List<Role> OF_PEOPLE =
            List.of(Role.ADMIN, Role.OPERATOR, Role.AUDITOR, Role.CLIENT, Role.REPORTER);

    private static final List<String> UNITS_OF_MACHINES =
            List.of(JoinPurpose.BROKER.unit(), JoinPurpose.HOST.unit(), JoinPurpose.GATEWAY.unit());

    public RoleTable {
        grants = grants.stream().sorted(RoleGrant.ORDER).toList();
        revoked = List.copyOf(revoked);
        credentials = List.copyOf(credentials);
    }

    /** The credential with an id; it may have expired. */
    public Optional<ProgramCredential> credential(String id) {
        return credentials.stream()
                .filter(credential -> credential.id().value().equals(id))
                .findFirst();
    }

    /** The table with a credential added, replaced or, if there is no next one, removed. */
    public RoleTable withCredential(CredentialId id, Optional<ProgramCredential> next) {
        List<ProgramCredential> all = new ArrayList<>(credentials);
        all.removeIf(other -> other.id().equals(id));
        next.ifPresent(all::add);
        all.sort(Comparator.comparing(credential -> credential.id().value()));
        return new RoleTable(grants, revoked, all, names, strict);
    }

    /** The entry of an identity and a role. */
    public Optional<RoleGrant> find(IdentityPattern identity, Role role) {
        return grants.stream()
                .filter(grant -> grant.identity().equals(identity) && grant.role() == role)
                .findFirst();
    }

    /** The number of entries that grant a role. */
    public int count(Role role) {
        return (int) grants.stream().filter(grant -> grant.role() == role).count();
    }

    /**
     * The roles of a caller.
     *
     * @param caller all authenticated names of the caller, each prefixed with its kind
     */
    public Set<Role> rolesOf(Collection<String> caller) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        Collection<String> all = spellings(caller, grants.stream().map(RoleGrant::identity));
        Collection<String> personal = personalNames(all);
        for (RoleGrant grant : grants) {
            Collection<String> counting = OF_PEOPLE.contains(grant.role()) ? personal : all;
            if (!roles.contains(grant.role()) && counting.stream().anyMatch(grant.identity()::covers)) {
                roles.add(grant.role());
            }
        }
        return roles;
    }

    /** Whether one of some patterns outside the table would give a caller a role of people. */
    public boolean isAmong(List<IdentityPattern> patterns, Collection<String> caller) {
        Collection<String> personal = personalNames(spellings(caller, patterns.stream()));
        return patterns.stream().anyMatch(pattern -> personal.stream().anyMatch(pattern::covers));
    }

    /** A caller may have a thousand groups, and most tables name no domain. */
    private Collection<String> spellings(Collection<String> caller, Stream<IdentityPattern> patterns) {
        return patterns.anyMatch(IdentityPattern::namesDomain) ? AccountNames.spellings(names, caller) : caller;
    }

    /** The table under a rule for names; the same one if nothing changes. */
    public RoleTable with(NameForm rule) {
        return rule.equals(names) ? this : new RoleTable(grants, revoked, credentials, rule, strict);
    }

    /** The names by which a caller gets roles of people. The holder of a join token chooses a machine's name. */
    public Collection<String> personalNames(Collection<String> caller) {
        return strict && UNITS_OF_MACHINES.stream().anyMatch(caller::contains)
                ? caller.stream().filter(name -> !name.startsWith("cn:")).toList()
                : caller;
    }

    /** The table for a site that is strict or not; the same one if nothing changes. */
    public RoleTable withStrict(boolean isStrict) {
        return isStrict == strict ? this : new RoleTable(grants, revoked, credentials, names, isStrict);
    }

    /** The table with one more entry. */
    public RoleTable with(RoleGrant grant) {
        List<RoleGrant> more = new ArrayList<>(grants);
        more.add(grant);
        return new RoleTable(more, revoked, credentials, names, strict);
    }

    /** The table without an entry. */
    public RoleTable without(RoleGrant grant) {
        return new RoleTable(
                grants.stream().filter(other -> !other.equals(grant)).toList(), revoked, credentials, names, strict);
    }

    /**
     * The table with one more holder of revoked certificates, and without those whose certificates have all expired.
     */
    public RoleTable revoking(RevokedHolder holder) {
        List<RevokedHolder> all = new ArrayList<>(revoked);
        all.removeIf(other -> other.isSame(holder) || other.isOver(holder.until()));
        all.add(holder);
        return new RoleTable(grants, all, credentials, names, strict);
    }

    /**
     * The same, but while the table has room it forgets nobody: a wrong log time must not end a revocation before the
     * certificates have expired.
     *
     * @param room up to how many holders are kept
     */
    public RoleTable revoking(RevokedHolder holder, int room) {
        if (revoked.size() >= room) {
            return revoking(holder);
        }
        List<RevokedHolder> all = new ArrayList<>(revoked);
        all.removeIf(holder::isSame);
        all.add(holder);
        return new RoleTable(grants, all, credentials, names, strict);
    }

    /**
     * Whether a certificate of the site's CA was revoked.
     *
     * @param names all names in it, each prefixed with its kind
     * @param issued when it was issued
     */
    public boolean isRevoked(Collection<String> names, LogTime issued) {
        return revoked.stream().anyMatch(holder -> holder.covers(names, issued));
    }
}
