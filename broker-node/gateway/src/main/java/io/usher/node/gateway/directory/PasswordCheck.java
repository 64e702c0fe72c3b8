package io.usher.node.gateway.directory;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPResult;
import com.unboundid.ldap.sdk.RDN;
import com.unboundid.ldap.sdk.ResultCode;
import io.usher.core.model.security.NameForm;
import io.usher.node.gateway.directory.DirectorySettings.DirectBind;
import io.usher.node.gateway.directory.DirectorySettings.SearchAccount;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One check on one server: finds the person's entry, binds as that entry, and reads its groups. */
final class PasswordCheck {
    /** The permanent id of an entry in Active Directory, in OpenLDAP, and in 389 Directory Server and FreeIPA. */
    private static final List<String> IDS = List.of("objectGUID", "entryUUID", "nsUniqueId");

    private final DirectorySettings settings;
    private final ServerConnection server;
    private final String user;

    PasswordCheck(DirectorySettings settings, ServerConnection server, String user) {
        this.settings = settings;
        this.server = server;
        this.user = user;
    }

    /** @param newPassword replaces the password if that is right and has expired; empty for none */
    Optional<Person> run(String password, String newPassword, Consumer<String> account)
            throws LDAPException, DirectoryException, ExpiredPasswordException {
        Optional<String> direct = settings.access() instanceof DirectBind bind
                ? Optional.of(bindName(bind.template()))
                : Optional.empty();
        Optional<String> current =
                direct.isPresent() ? bindDirectly(direct.get(), password, newPassword, account) : Optional.of(password);
        if (current.isEmpty()) {
            return Optional.empty();
        }
        bindSearchAccount();
        boolean isActiveDirectory = server.isActiveDirectory();
        String attribute = nameAttribute(isActiveDirectory);
        Optional<Entry> found = find(attribute, isActiveDirectory);
        if (found.isEmpty() && direct.isPresent()) {
            throw new DirectoryException("the directory accepts the password of " + direct.get()
                    + ", but shows no entry with that " + attribute + " below " + settings.base()
                    + "; correct the base or the name attribute, or use a search account");
        }
        if (found.isEmpty()) {
            return Optional.empty();
        }
        account.accept(name(found.get(), attribute));
        if (AccountStatus.hasShadowExpired(found.get(), Instant.now())
                || !isPasswordOf(found.get(), direct, current.get(), direct.isPresent() ? "" : newPassword)) {
            return Optional.empty();
        }
        bindSearchAccount();
        return Optional.of(person(found.get(), isActiveDirectory));
    }

    private Optional<String> bindDirectly(String name, String password, String newPassword, Consumer<String> account)
            throws LDAPException, DirectoryException, ExpiredPasswordException {
        try {
            return bind(name, password, newPassword);
        } catch (ExpiredPasswordException e) {
            if (e.isChangeable()) {
                // The entry cannot be read yet. A spelling that the bind ignores must not pass for a user without a
                // second factor.
                account.accept(NameForm.spelling(Directory.withoutDomain(user)).replaceAll("\\s+", " "));
            }
            throw e;
        }
    }

    /** Finds the person with the search account alone; empty if the account is gone, disabled or expired. */
    Optional<Person> lookUp() throws LDAPException, DirectoryException {
        bindSearchAccount();
        boolean isActiveDirectory = server.isActiveDirectory();
        Optional<Entry> found = find(nameAttribute(isActiveDirectory), isActiveDirectory);
        return found.isEmpty() || AccountStatus.isClosed(found.get(), Instant.now())
                ? Optional.empty()
                : Optional.of(person(found.get(), isActiveDirectory));
    }

    String nameAttribute(boolean isActiveDirectory) {
        return settings.nameAttribute().orElse(isActiveDirectory ? "sAMAccountName" : "uid");
    }

    Person person(Entry entry, boolean isActiveDirectory) throws LDAPException, DirectoryException {
        GroupSearch groups = new GroupSearch(server, settings.base(), entry);
        return new Person(
                name(entry, nameAttribute(isActiveDirectory)),
                IDS.stream()
                        .filter(entry::hasAttribute)
                        .findFirst()
                        .map(id -> HexFormat.of().formatHex(entry.getAttributeValueBytes(id)))
                        .orElse(""),
                isActiveDirectory ? groups.inActiveDirectory() : groups.byWalk());
    }

    /** Active Directory may resolve a name to a different account than the search found, so bind by the entry's DN. */
    private boolean isPasswordOf(Entry entry, Optional<String> bound, String password, String newPassword)
            throws LDAPException, DirectoryException, ExpiredPasswordException {
        boolean isBound = bound.isPresent() && DN.isValidDN(bound.get()) && DN.equals(bound.get(), entry.getDN());
        return isBound || bind(entry.getDN(), password, newPassword).isPresent();
    }

    /** Returns the password that the account has afterwards; empty if the given one is wrong. */
    private Optional<String> bind(String name, String password, String newPassword)
            throws LDAPException, DirectoryException, ExpiredPasswordException {
        BindOutcome outcome = outcomeOfBind(name, password);
        if (outcome == BindOutcome.ACCEPTED && !newPassword.isEmpty()) {
            throw ExpiredPasswordException.changeable("The current password has not expired.");
        }
        if (outcome == BindOutcome.ACCEPTED || outcome == BindOutcome.REFUSED) {
            return Optional.of(password).filter(right -> outcome == BindOutcome.ACCEPTED);
        }
        boolean isBound = outcome == BindOutcome.MUST_CHANGE;
        if (outcome == BindOutcome.EXPIRED || (!isBound && settings.access() instanceof DirectBind)) {
            throw ExpiredPasswordException.unchangeable();
        }
        if (newPassword.isEmpty()) {
            throw ExpiredPasswordException.changeable("");
        }
        if (!isBound) {
            bindSearchAccount();
        }
        requireChanged(
                isBound
                        ? server.changeOwnPassword(password, newPassword)
                        : server.changePasswordInActiveDirectory(name, password, newPassword));
        // Some servers keep a connection restricted until it is bound again.
        return server.bind(name, newPassword) == BindOutcome.ACCEPTED ? Optional.of(newPassword) : Optional.empty();
    }

    /** By default FreeIPA accepts an expired or temporary password without a word. */
    private BindOutcome outcomeOfBind(String name, String password) throws LDAPException, DirectoryException {
        BindOutcome outcome = server.bind(name, password);
        boolean hasExpired = outcome == BindOutcome.ACCEPTED
                && DN.isValidDN(name)
                && server.read(name, "objectClass", AccountStatus.PASSWORD_EXPIRATION)
                        .filter(own -> AccountStatus.hasExpiredPassword(own, Instant.now()))
                        .isPresent();
        return hasExpired ? BindOutcome.MUST_CHANGE : outcome;
    }

    private static void requireChanged(LDAPResult result) throws LDAPException, ExpiredPasswordException {
        ResultCode code = result.getResultCode();
        if (code.equals(ResultCode.CONSTRAINT_VIOLATION) || code.equals(ResultCode.UNWILLING_TO_PERFORM)) {
            throw ExpiredPasswordException.changeable(
                    Objects.requireNonNullElse(result.getDiagnosticMessage(), code.getName()));
        }
        if (code.equals(ResultCode.INSUFFICIENT_ACCESS_RIGHTS)) {
            throw ExpiredPasswordException.unchangeable();
        }
        if (!code.equals(ResultCode.SUCCESS)) {
            throw new LDAPException(result);
        }
    }

    private String bindName(String template) {
        String name = Directory.withoutDomain(user);
        if (template.contains("=")) {
            String escaped = new RDN("x", name).toMinimallyEncodedString().substring("x=".length());
            return template.replace(DirectBind.USER, escaped);
        }
        // The part before the @ of a principal name need not be the name of the account.
        return user.contains("@") ? user : template.replace(DirectBind.USER, name);
    }

    void bindSearchAccount() throws LDAPException, DirectoryException {
        if (settings.access() instanceof SearchAccount account) {
            try {
                if (server.bind(account.name(), account.password().read()) != BindOutcome.ACCEPTED) {
                    throw new DirectoryException("the directory rejected the search account " + account.name()
                            + "; check its name, and its password in "
                            + account.password().origin());
                }
            } catch (IOException | DirectoryException e) {
                // A restriction on the search account must not count against the user.
                throw new DirectoryException(String.valueOf(e.getMessage()));
            }
        }
    }

    Optional<Entry> find(String attribute, boolean isActiveDirectory) throws LDAPException, DirectoryException {
        Optional<Entry> whole = user.contains("@")
                ? one(Filter.createEqualityFilter(isActiveDirectory ? "userPrincipalName" : attribute, user), attribute)
                : Optional.empty();
        if (whole.isPresent()) {
            return whole;
        }
        String name = Directory.withoutDomain(user);
        return one(
                Filter.createEqualityFilter(
                        isActiveDirectory && attribute.equalsIgnoreCase("userPrincipalName")
                                ? "sAMAccountName"
                                : attribute,
                        name),
                attribute);
    }

    private Optional<Entry> one(Filter name, String attribute) throws LDAPException, DirectoryException {
        List<? extends Entry> found;
        try {
            String[] wanted = Stream.concat(
                            Stream.of(attribute, "uid", "gidNumber", "objectSid", "primaryGroupID"),
                            Stream.concat(IDS.stream(), AccountStatus.ATTRIBUTES.stream()))
                    .toArray(String[]::new);
            found = server.search(settings.base(), name, 2, wanted);
        } catch (LDAPException e) {
            if (e.getResultCode().equals(ResultCode.NO_SUCH_OBJECT)) {
                throw new DirectoryException("the directory has no entry " + settings.base()
                        + "; correct the base, or give the search account read access to it");
            }
            throw e;
        }
        if (found.size() > 1) {
            throw new DirectoryException(
                    "expected one entry for a name, found " + found.get(0).getDN() + " and "
                            + found.get(1).getDN() + "; rename one, or choose a narrower base");
        }
        return found.stream().map(Entry.class::cast).findFirst();
    }

    /** A person with several names always gets the same one, and so the same sessions. */
    private static String name(Entry entry, String attribute) throws LDAPException, DirectoryException {
        RDN own = entry.getRDN();
        List<String> names = entry.hasAttribute(attribute)
                ? Arrays.stream(entry.getAttributeValues(attribute))
                        .filter(GroupSearch::isPlain)
                        .sorted()
                        .toList()
                : List.of();
        return names.stream()
                .filter(name -> own != null && own.hasAttributeValue(attribute, name))
                .findFirst()
                .or(() -> names.stream().findFirst())
                .orElseThrow(() -> new DirectoryException("expected a name in the attribute " + attribute + " of "
                        + entry.getDN() + ", found none that can be used"));
    }
}
