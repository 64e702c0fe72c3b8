package io.usher.node.directory;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.RDN;
import com.unboundid.ldap.sdk.ResultCode;
import io.usher.node.directory.DirectorySettings.DirectBind;
import io.usher.node.directory.DirectorySettings.SearchAccount;
import io.usher.node.files.SecretFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** One check on one server: finds the person's entry, binds as that entry, and reads its groups. */
final class PasswordCheck {
    private final DirectorySettings settings;
    private final ServerConnection server;
    private final String user;
    private final String password;

    PasswordCheck(DirectorySettings settings, ServerConnection server, String user, String password) {
        this.settings = settings;
        this.server = server;
        this.user = user;
        this.password = password;
    }

    Optional<Person> run() throws LDAPException, DirectoryException {
        Optional<String> direct = settings.access() instanceof DirectBind bind
                ? Optional.of(bindName(bind.template()))
                : Optional.empty();
        if (direct.isPresent() && !server.bind(direct.get(), password)) {
            return Optional.empty();
        }
        bindSearchAccount();
        boolean isActiveDirectory = server.isActiveDirectory();
        String attribute = settings.nameAttribute().orElse(isActiveDirectory ? "sAMAccountName" : "uid");
        Optional<Entry> found = find(attribute, isActiveDirectory);
        if (found.isEmpty() && direct.isPresent()) {
            throw new DirectoryException("the directory accepts the password of " + direct.get()
                    + ", but shows no entry with that " + attribute + " below " + settings.base()
                    + "; correct the base or the name attribute, or use a search account");
        }
        if (found.isEmpty() || !isPasswordOf(found.get(), direct)) {
            return Optional.empty();
        }
        bindSearchAccount();
        Entry entry = found.get();
        GroupSearch groups = new GroupSearch(server, settings.base(), entry);
        return Optional.of(new Person(name(entry, attribute), isActiveDirectory ? groups.inChain() : groups.byWalk()));
    }

    /** Active Directory may take a name for another account than the search found, so the entry itself must bind. */
    private boolean isPasswordOf(Entry entry, Optional<String> bound) throws LDAPException {
        boolean isBound = bound.isPresent() && DN.isValidDN(bound.get()) && DN.equals(bound.get(), entry.getDN());
        return isBound || server.bind(entry.getDN(), password);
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

    private void bindSearchAccount() throws LDAPException, DirectoryException {
        if (settings.access() instanceof SearchAccount account) {
            try {
                if (!server.bind(account.name(), SecretFile.read(account.passwordFile()))) {
                    throw new DirectoryException("the directory refuses the search account " + account.name()
                            + "; check its name, and its password in " + account.passwordFile());
                }
            } catch (IOException e) {
                throw new DirectoryException(String.valueOf(e.getMessage()));
            }
        }
    }

    private Optional<Entry> find(String attribute, boolean isActiveDirectory) throws LDAPException, DirectoryException {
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
            found = server.search(
                    settings.base(), name, 2, attribute, "uid", "gidNumber", "objectSid", "primaryGroupID");
        } catch (LDAPException e) {
            if (e.getResultCode().equals(ResultCode.NO_SUCH_OBJECT)) {
                throw new DirectoryException("the directory shows no entry " + settings.base()
                        + "; correct the base, or allow the account that searches to read it");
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
