package io.usher.node.config.option;

import com.google.common.base.CharMatcher;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Deals with what people cannot see, or do not mean, in a value that they have typed or pasted. */
public final class TypedText {

    private static final Pattern SCHEME = Pattern.compile("(?i)^(ldaps?|https?)://");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cf}&&[^ ]]");

    private TypedText() {}

    /** Removes the spaces around a value, and writes the scheme of a URL in lower case. */
    public static String normalize(String text) {
        return SCHEME.matcher(CharMatcher.whitespace().trimFrom(text))
                .replaceFirst(scheme -> scheme.group().toLowerCase(Locale.ROOT));
    }

    /** Names the first character that looks like a space, or like nothing. */
    public static Optional<String> invisibleCharacter(String text) {
        return INVISIBLE.matcher(text).results().findFirst().map(found -> {
            int character = text.codePointAt(found.start());
            return String.format(
                    Locale.ROOT,
                    "has the invisible character U+%04X (%s) at position %d",
                    character,
                    Character.getName(character).toLowerCase(Locale.ROOT),
                    found.start() + 1);
        });
    }
}
