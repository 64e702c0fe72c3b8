package io.usher.node.oidc;

import com.google.common.base.Splitter;
import com.nimbusds.jwt.JWTClaimsSet;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the groups of a token. A rule may deny access by group, so a claim that is incomplete or not understood is
 * refused.
 */
final class GroupsClaim {

    /** Distributed claims, by name: section 5.6.2 of OpenID Connect Core. */
    private static final String ELSEWHERE = "_claim_names";

    /** The claim that Entra ID sends instead of the groups when a token has to be short. */
    private static final String LEFT_OUT = "hasgroups";

    private static final Pattern DISTINGUISHED_NAME = Pattern.compile("(?i)cn=((?:[^,\\\\]|\\\\[ -/;-@\\\\])++),.+=.+");

    /** Each level of a path adds two names. */
    private static final int MAX_DEPTH = 32;

    private GroupsClaim() {}

    /**
     * The value of a claim, or null.
     *
     * @param name as it is in the token, or a path into an object, such as {@code realm_access.roles}
     */
    static @Nullable Object find(JWTClaimsSet claims, String name) {
        return find(claims.getClaims(), name);
    }

    /** Names may contain dots themselves, as URLs and client ids do. */
    private static @Nullable Object find(Map<?, ?> object, String path) {
        Object found = object.get(path);
        for (int dot = path.indexOf('.'); found == null && dot >= 0; dot = path.indexOf('.', dot + 1)) {
            if (object.get(path.substring(0, dot)) instanceof Map<?, ?> inner) {
                found = find(inner, path.substring(dot + 1));
            }
        }
        return found;
    }

    /**
     * The names by which rules may refer to the groups of a token; empty when the user has none.
     *
     * @param name of the claim that lists them
     * @throws TokenException when the issuer has left out groups, or the claim holds something else
     */
    static List<String> of(JWTClaimsSet claims, String name) throws TokenException {
        Object claimed = find(claims, name);
        boolean isElsewhere = claims.getClaim(ELSEWHERE) instanceof Map<?, ?> names && names.containsKey(name);
        boolean isLeftOut = claimed == null && "true".equals(String.valueOf(claims.getClaim(LEFT_OUT)));
        if (isElsewhere || isLeftOut) {
            throw unexpected(
                    name,
                    (isElsewhere ? ELSEWHERE : LEFT_OUT)
                            + ": the issuer left them out because there are too many; have it send only the groups"
                            + " that are assigned to this application");
        }
        Set<String> names = new LinkedHashSet<>();
        for (Object group : claimed == null ? List.of() : items(claimed, name)) {
            if (!(group instanceof String || group instanceof Long)) {
                throw unexpected(name, "an item that is not a name; have the issuer send a list of strings");
            }
            names.addAll(namesOf(group.toString(), name));
        }
        return List.copyOf(names);
    }

    private static List<?> items(Object claimed, String name) throws TokenException {
        if (claimed instanceof List<?> list) {
            return list;
        }
        if (claimed instanceof Map<?, ?> object) {
            if (!object.values().stream().allMatch(GroupsClaim::isScopeOfRole)) {
                throw unexpected(name, "an object; set the groups claim to the list in it, such as " + name + ".roles");
            }
            return List.copyOf(object.keySet());
        }
        // AD FS and others send a single group as a string. Several in one string cannot be told from one.
        if (claimed instanceof String text
                && (text.startsWith("[") || text.contains(","))
                && !DISTINGUISHED_NAME.matcher(text).matches()) {
            throw unexpected(name, "one string that looks like several; have the issuer send a list of strings");
        }
        return List.of(claimed);
    }

    /** ZITADEL sends an object in which each role has the organizations that grant it. */
    private static boolean isScopeOfRole(@Nullable Object value) {
        return value instanceof Map<?, ?> scope && scope.values().stream().allMatch(String.class::isInstance);
    }

    /**
     * Keycloak lists only direct memberships. So {@code /contractors/acme} also stands for its parent, and as in a
     * directory, each group goes by its own name too.
     */
    private static List<String> namesOf(String group, String claim) throws TokenException {
        List<String> names = new ArrayList<>(List.of(group));
        Matcher distinguished = DISTINGUISHED_NAME.matcher(group);
        if (distinguished.matches()) {
            names.add(distinguished.group(1).replaceAll("\\\\(.)", "$1"));
        } else if (group.startsWith("/")) {
            // Keycloak escapes a slash within a name with a tilde.
            List<String> levels = Splitter.onPattern("(?<!~)/").splitToList(group.substring(1));
            if (levels.size() > MAX_DEPTH) {
                throw unexpected(claim, "a path of more than " + MAX_DEPTH + " levels; nest the groups less deeply");
            }
            for (int i = 0; i < levels.size(); i++) {
                names.add("/" + String.join("/", levels.subList(0, i + 1)));
                names.add(levels.get(i).replace("~/", "/"));
            }
        }
        return names;
    }

    private static TokenException unexpected(String claim, String found) {
        return new TokenException("expected the user's groups in the claim " + claim + ", found " + found, false);
    }
}
