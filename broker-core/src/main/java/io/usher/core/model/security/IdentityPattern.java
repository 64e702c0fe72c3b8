package io.usher.core.model.security;

import io.usher.core.model.Identifier;
import java.util.regex.Pattern;

/**
 * The identities to which an entry of the role table applies: the kind of a name, a colon, and the authenticated name,
 * in which a star stands for any characters. Case matters: names that an issuer distinguishes are never taken for the
 * same.
 */
public record IdentityPattern(String value) implements Comparable<IdentityPattern> {

    /** Longest pattern in characters. */
    public static final int MAX_LENGTH = 256;

    private static final Pattern FORM = Pattern.compile("[a-z][a-z-]{0,15}:.+");

    public IdentityPattern {
        Identifier.requireText("identity", value, MAX_LENGTH);
        if (!FORM.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "an identity must be a kind, a colon and a name, such as cn:alice, found '" + value + "'");
        }
    }

    /**
     * Whether a name matches the pattern, also where one of them has letters and their accents as separate characters.
     * A pattern for users or groups that names no domain covers none of their names that have one, unless it is a lone
     * star: {@code user:a*} must not cover {@code acme\vera}, nor the users of another domain.
     */
    public boolean covers(String name) {
        if (AccountNames.isOfAccount(value) && !value.endsWith(":*") && !namesDomain() && mayHaveDomain(name)) {
            return false;
        }
        return matches(name) || new IdentityPattern(NameForm.composed(value)).matches(NameForm.composed(name));
    }

    /** Whether it may be a pattern for users or groups with a domain. */
    boolean namesDomain() {
        return AccountNames.isOfAccount(value) && mayHaveDomain(value);
    }

    private static boolean mayHaveDomain(String name) {
        return DomainRule.hasSeparator(name) || name.indexOf('+') >= 0;
    }

    /** Whether a name, prefixed with its kind, matches the pattern. Runs in O(pattern length * name length). */
    public boolean matches(String name) {
        int inName = 0;
        int inPattern = 0;
        int star = -1;
        int afterStar = 0;
        while (inName < name.length()) {
            if (inPattern < value.length() && value.charAt(inPattern) == '*') {
                star = inPattern++;
                afterStar = inName;
            } else if (inPattern < value.length() && value.charAt(inPattern) == name.charAt(inName)) {
                inPattern++;
                inName++;
            } else if (star >= 0) {
                // The match of the latest star grows by one; earlier stars need never be tried again.
                inPattern = star + 1;
                inName = ++afterStar;
            } else {
                return false;
            }
        }
        while (inPattern < value.length() && value.charAt(inPattern) == '*') {
            inPattern++;
        }
        return inPattern == value.length();
    }

    @Override
    public int compareTo(IdentityPattern other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
