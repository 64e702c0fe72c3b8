package io.usher.node.power.clone;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The access control of {@link ProxmoxMock}: a token has a privilege only where its user has it too. */
final class ProxmoxRights {
    record Grant(String path, String privilege) {
        boolean covers(String other) {
            return path.equals("/") || (other + "/").startsWith(path + "/");
        }
    }

    final Set<Grant> ofUser = new HashSet<>();
    final Set<Grant> ofToken = new HashSet<>();

    private final Map<String, List<String>> roles = new HashMap<>();
    private final Set<Grant> used = new HashSet<>();

    ProxmoxRights() {
        run("pveum role add All --privs VM.Allocate,VM.Audit,VM.Clone,VM.Config.HWType,VM.Config.Network,"
                + "VM.Config.Options,VM.PowerMgmt,VM.Snapshot.Rollback,Datastore.AllocateSpace,Datastore.Audit,"
                + "SDN.Use");
        run("pveum acl modify / --roles All --users usher@pve --tokens usher@pve!broker");
    }

    /** Applies a command that defines or grants a role, and ignores others. */
    synchronized void run(String command) {
        List<String> words = Splitter.on(' ').omitEmptyStrings().splitToList(command.replaceAll("['\"]", ""));
        if (command.startsWith("pveum role add ")) {
            roles.put(words.get(3), option(words, "--privs"));
        } else if (command.startsWith("pveum acl modify ")) {
            List<Grant> grants = option(words, "--roles").stream()
                    .flatMap(role -> roles.getOrDefault(role, List.of()).stream())
                    .map(privilege -> new Grant(words.get(3), privilege))
                    .toList();
            if (option(words, "--users").contains("usher@pve")) {
                ofUser.addAll(grants);
            }
            if (option(words, "--tokens").contains("usher@pve!broker")) {
                ofToken.addAll(grants);
            }
        }
    }

    private static List<String> option(List<String> words, String name) {
        return words.contains(name) ? Splitter.on(',').splitToList(words.get(words.indexOf(name) + 1)) : List.of();
    }

    /** What the token may do on a path. */
    synchronized Set<String> on(String path) {
        return Sets.intersection(on(path, ofUser), on(path, ofToken));
    }

    private static Set<String> on(String path, Set<Grant> grants) {
        return grants.stream()
                .filter(grant -> grant.covers(path))
                .map(Grant::privilege)
                .collect(Collectors.toSet());
    }

    /** Whether the token has the privilege. If so, the grants behind it count as used. */
    synchronized boolean use(String path, String privilege) {
        boolean isAllowed = on(path).contains(privilege);
        ofToken.stream()
                .filter(grant ->
                        isAllowed && grant.covers(path) && grant.privilege().equals(privilege))
                .forEach(used::add);
        return isAllowed;
    }

    synchronized Set<Grant> unused() {
        return Sets.difference(Sets.union(ofUser, ofToken), used);
    }
}
