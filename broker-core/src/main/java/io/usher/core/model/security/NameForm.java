package io.usher.core.model.security;

import io.usher.core.model.CodePoints;
import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.broker.Site;
import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Converts names to the canonical form in which they are compared: two names denote one user, or one group, if their
 * forms are equal. All comparisons of names use this class. Names are stored as they were given, so another setting of
 * the site loses nothing.
 *
 * <p>Differences in case, letters with separate accents, wide and other compatible letters, invisible characters and
 * blanks at the ends do not matter, as in the directories that users come from (RFC 4518). {@link DomainRule} says what
 * domains mean.
 *
 * <p>The form is computed where commands are decided, since names that entered the log earlier have none. So it must be
 * the same on every broker, and the Unicode tables of their JDKs are not. But Unicode guarantees that it never changes
 * the normalisation and folding of existing characters. So this class folds only those that the oldest JDK knows, and
 * leaves all others unchanged. No other class of the core may use the JDK for the case of a letter.
 *
 * @param toTheLetter whether names are the same only when they are equal: in sites below
 *     {@link FeatureLevel#FOLDED_NAMES}
 * @param domains which users with and without a domain are the same
 * @param distinct whether only the site's own domain is dropped: from {@link FeatureLevel#DISTINCT_PEOPLE} on
 */
public record NameForm(boolean toTheLetter, UserDomains domains, boolean distinct) {

    /** Compares names exactly. */
    public static final NameForm TO_THE_LETTER = new NameForm(true, UserDomains.DROPPED);

    /** A rule of a site below {@link FeatureLevel#DISTINCT_PEOPLE}. */
    public NameForm(boolean toTheLetter, UserDomains domains) {
        this(toTheLetter, domains, false);
    }

    /** The rule of a site. */
    public static NameForm of(Site site) {
        if (site.featureLevel().covers(FeatureLevel.DISTINCT_PEOPLE)) {
            return distinct(site);
        }
        return site.featureLevel().covers(FeatureLevel.FOLDED_NAMES)
                ? new NameForm(false, site.settings().userDomains())
                : TO_THE_LETTER;
    }

    /** The rule that a site has or will have at {@link FeatureLevel#DISTINCT_PEOPLE}. */
    public static NameForm distinct(Site site) {
        UserDomains set = site.settings().userDomains();
        return distinct(
                set.domainsKept() ? set : site.domain().map(SiteDomain::aliases).orElse(set));
    }

    /** The rule with these aliases. */
    public static NameForm distinct(UserDomains domains) {
        return new NameForm(false, domains, true);
    }

    /** Whether the site would take the domain of a host or a portal as its own. */
    public boolean awaitsDomain() {
        return distinct && !domains.domainsKept();
    }

    /** Whether both names denote the same user. */
    public boolean isSame(UserName one, UserName other) {
        return user(one).equals(user(other));
    }

    /** The form of a user. */
    public String user(UserName user) {
        return user(user.value());
    }

    /** The form of a user who is named in a rule or as the owner of a host. */
    public String user(String name) {
        if (toTheLetter) {
            return name;
        }
        return distinct ? rule().user(fold(name)) : domains.apply(fold(name));
    }

    /** The form of a group. */
    public String group(String name) {
        if (toTheLetter) {
            return name;
        }
        return distinct ? rule().group(fold(name)) : fold(name);
    }

    /** Whether a user may be the one whom a rule denies. In doubt the rule holds. */
    public boolean mayBeUser(String denied, String user) {
        return distinct
                ? rule().mayBeUser(fold(denied), fold(user))
                : user(denied).equals(user(user));
    }

    /** Whether a group may be the one that a rule denies. In doubt the rule holds. */
    public boolean mayBeGroup(String denied, String group) {
        return distinct
                ? rule().mayBeGroup(fold(denied), fold(group))
                : user(denied).equals(user(group));
    }

    /** The ways to write a user's name with its domain; none below the level that has an own domain. */
    public Stream<String> spellingsOfUser(String name) {
        return distinct ? rule().spellings(user(name), false) : Stream.empty();
    }

    /** The same for a group. */
    public Stream<String> spellingsOfGroup(String name) {
        return distinct ? rule().spellings(group(name), true) : Stream.empty();
    }

    private DomainRule rule() {
        return new DomainRule(domains);
    }

    /** The form of a name whose domain stays as it is. */
    public static String fold(String name) {
        return oneSigma(spelling(name));
    }

    /** Which of the two lower-case sigmas it is depends on the letters around it. */
    private static String oneSigma(String spelled) {
        return spelled.replace('ς', 'σ');
    }

    /** The name of a user for display: in canonical spelling, with the domain. */
    public UserName spelled(UserName user) {
        String spelled = toTheLetter ? user.value() : spelling(user.value());
        // Some single characters expand to many.
        return spelled.equals(user.value()) || spelled.length() > UserName.MAX_LENGTH ? user : new UserName(spelled);
    }

    /**
     * The identity in an entry of the role table. Only separate accents and blanks at the ends do not matter: an issuer
     * may distinguish names by more, and a role must not go to the wrong one.
     */
    public IdentityPattern identity(IdentityPattern identity) {
        String spelled = trimmed(composed(identity.value()));
        return toTheLetter || spelled.equals(identity.value()) || spelled.endsWith(":")
                ? identity
                : new IdentityPattern(spelled);
    }

    /** The same text with each letter and its accents composed to one character. */
    public static String composed(String text) {
        return isPlain(text) ? text : inRuns(text, known -> Normalizer.normalize(known, Form.NFC));
    }

    /**
     * The name without differences that do not matter. A name that consists of nothing else stays unchanged.
     *
     * @param name of a user, a group or a domain
     */
    public static String spelling(String name) {
        if (isPlain(name)) {
            return name;
        }
        StringBuilder visible = new StringBuilder(name.length());
        name.codePoints().filter(c -> !CodePoints.INVISIBLE.contains(c)).forEach(visible::appendCodePoint);
        String spelled = trimmed(inRuns(visible.toString(), NameForm::folded));
        return spelled.isEmpty() ? name : spelled;
    }

    /**
     * The name in lower case, as the log contains it at every feature level.
     *
     * @param name of a user or a group
     */
    public static String lowerCase(String name) {
        return isPlain(name) ? name : inRuns(name, known -> known.toLowerCase(Locale.ROOT));
    }

    /** Whether a name has visible characters. */
    public static boolean isVisible(String name) {
        return name.codePoints().anyMatch(c -> !CodePoints.INVISIBLE.contains(c) && !isBlank(c));
    }

    private static String folded(String known) {
        return Normalizer.normalize(Normalizer.normalize(known, Form.NFKC).toLowerCase(Locale.ROOT), Form.NFKC);
    }

    /** Most names are plain, and need no copy. */
    private static boolean isPlain(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean isInner = i > 0 && i < name.length() - 1;
            if (c > '~' || (c >= 'A' && c <= 'Z') || (c == ' ' && !isInner)) {
                return false;
            }
        }
        return true;
    }

    private interface Change {
        String of(String known);
    }

    /** Changes each run of characters that every JDK knows. */
    private static String inRuns(String text, Change change) {
        StringBuilder changed = new StringBuilder(text.length());
        int begin = 0;
        for (int i = 0; i < text.length(); ) {
            int c = text.codePointAt(i);
            int next = i + Character.charCount(c);
            if (!CodePoints.OF_UNICODE_13.contains(c)) {
                changed.append(change.of(text.substring(begin, i))).appendCodePoint(c);
                begin = next;
            }
            i = next;
        }
        return changed.append(change.of(text.substring(begin))).toString();
    }

    private static String trimmed(String text) {
        int begin = 0;
        int end = text.length();
        while (begin < end && isBlank(text.charAt(begin))) {
            begin++;
        }
        while (end > begin && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(begin, end);
    }

    /** White_Space of Unicode without control characters, which names must not have. */
    private static boolean isBlank(int c) {
        return c == ' '
                || c == 0xA0
                || c == 0x1680
                || (c >= 0x2000 && c <= 0x200A)
                || c == 0x2028
                || c == 0x2029
                || c == 0x202F
                || c == 0x205F
                || c == 0x3000;
    }
}
