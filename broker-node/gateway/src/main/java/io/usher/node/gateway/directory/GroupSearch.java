package io.usher.node.gateway.directory;

import com.google.common.collect.Lists;
import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import io.usher.core.command.AssignSession;
import io.usher.core.model.security.GroupName;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds all groups of one person, or fails: a rule may deny access by a group, so none may be left out. */
final class GroupSearch {
    private static final int MAX = AssignSession.MAX_GROUPS;
    private static final int MEMBERS_PER_SEARCH = 50;
    private static final String TOKEN_GROUPS = "tokenGroups";
    private static final String IN_CHAIN = "1.2.840.113556.1.4.1941";

    /** Distribution groups are mailing lists, which people can often join by themselves. */
    private static final Filter SECURITY_GROUP =
            Filter.createExtensibleMatchFilter("groupType", "1.2.840.113556.1.4.803", false, "2147483648");

    private final ServerConnection server;
    private final String base;
    private final Entry person;
    private final Set<DN> seen = new HashSet<>();
    private final Set<String> names = new TreeSet<>();

    GroupSearch(ServerConnection server, String base, Entry person) {
        this.server = server;
        this.base = base;
        this.person = person;
    }

    /**
     * Active Directory computes the security groups of an account, which a large domain does far faster than a search
     * along the chain. It omits them for a reader without the right, and if no global catalog answers.
     */
    List<String> inActiveDirectory() throws LDAPException, DirectoryException {
        Optional<byte[][]> sids =
                server.read(person.getDN(), TOKEN_GROUPS).map(entry -> entry.getAttributeValueByteArrays(TOKEN_GROUPS));
        if (sids.isEmpty()) {
            return inChain();
        }
        for (List<byte[]> some : Lists.partition(List.of(sids.get()), MEMBERS_PER_SEARCH)) {
            add(
                    Filter.createORFilter(some.stream()
                            .map(sid -> Filter.createEqualityFilter("objectSid", sid))
                            .toList()),
                    "sAMAccountName");
        }
        return List.copyOf(names);
    }

    /** The primary group does not list its members. */
    private List<String> inChain() throws LDAPException, DirectoryException {
        List<String> members = new ArrayList<>(List.of(person.getDN()));
        Optional<byte[]> primary = primaryGroup();
        if (primary.isPresent()) {
            members.addAll(add(Filter.createEqualityFilter("objectSid", primary.get()), "sAMAccountName"));
        }
        for (String member : members) {
            Filter chain = Filter.createExtensibleMatchFilter("member", IN_CHAIN, false, member);
            add(Filter.createANDFilter(SECURITY_GROUP, chain), "sAMAccountName");
        }
        return List.copyOf(names);
    }

    /** The security identifier of the primary group is the user's SID with a different RID. */
    private Optional<byte[]> primaryGroup() {
        byte[] own = person.getAttributeValueBytes("objectSid");
        Long number = person.getAttributeValueAsLong("primaryGroupID");
        if (own == null || number == null || own.length < Integer.BYTES) {
            return Optional.empty();
        }
        return Optional.of(ByteBuffer.wrap(own.clone())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(own.length - Integer.BYTES, number.intValue())
                .array());
    }

    /** Searches level by level. Each group is followed once, so a cycle ends. */
    List<String> byWalk() throws LDAPException, DirectoryException {
        List<String> level = add(Filter.createORFilter(listing(List.of(person.getDN())), posixGroups()), "cn");
        while (!level.isEmpty()) {
            List<String> next = new ArrayList<>();
            for (List<String> members : Lists.partition(level, MEMBERS_PER_SEARCH)) {
                next.addAll(add(listing(members), "cn"));
            }
            level = next;
        }
        return List.copyOf(names);
    }

    private static Filter listing(List<String> members) {
        List<Filter> any = new ArrayList<>();
        for (String member : members) {
            any.add(Filter.createEqualityFilter("member", member));
            any.add(Filter.createEqualityFilter("uniqueMember", member));
        }
        return Filter.createORFilter(any);
    }

    private Filter posixGroups() {
        List<Filter> any = new ArrayList<>(List.of(Filter.createEqualityFilter("member", person.getDN())));
        if (person.hasAttribute("uid")) {
            for (String uid : person.getAttributeValues("uid")) {
                any.add(Filter.createEqualityFilter("memberUid", uid));
            }
        }
        if (person.hasAttribute("gidNumber")) {
            any.add(Filter.createEqualityFilter("gidNumber", person.getAttributeValue("gidNumber")));
        }
        return Filter.createANDFilter(
                Filter.createEqualityFilter("objectClass", "posixGroup"), Filter.createORFilter(any));
    }

    /** Adds the groups that match, and returns the distinguished names of the new ones. */
    private List<String> add(Filter filter, String attribute) throws LDAPException, DirectoryException {
        List<String> added = new ArrayList<>();
        try {
            for (Entry group : server.search(base, filter, MAX, attribute)) {
                if (seen.add(group.getParsedDN())) {
                    added.add(group.getDN());
                    Optional.ofNullable(group.getAttributeValues(attribute))
                            .ifPresent(all -> List.of(all).stream()
                                    .filter(GroupSearch::isPlain)
                                    .forEach(names::add));
                }
            }
        } catch (LDAPException e) {
            if (e.getResultCode().equals(ResultCode.SIZE_LIMIT_EXCEEDED)) {
                throw tooMany();
            }
            throw e;
        }
        int length = names.stream().mapToInt(String::length).sum();
        if (Math.max(seen.size(), names.size()) > MAX || length > AssignSession.MAX_GROUPS_LENGTH) {
            throw tooMany();
        }
        return added;
    }

    private DirectoryException tooMany() {
        return new DirectoryException(person.getDN() + " has more groups than brokers accept (" + MAX + ", with "
                + AssignSession.MAX_GROUPS_LENGTH
                + " characters in total) or the server returns; choose a narrower base, or remove"
                + " the user from some groups");
    }

    /** Rules cannot match other group names, and a line break could forge log lines. */
    static boolean isPlain(String name) {
        return !name.isBlank()
                && name.length() <= GroupName.MAX_LENGTH
                && name.chars().noneMatch(Character::isISOControl);
    }
}
