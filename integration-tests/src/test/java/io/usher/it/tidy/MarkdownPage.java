package io.usher.it.tidy;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The links and anchors of a Markdown file, as GitHub renders it. */
record MarkdownPage(String text) {
    private static final Pattern FENCED_CODE = Pattern.compile("(?ms)^ *(```+).*?^ *\\1 *$");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`]*`");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.*)$");
    private static final Pattern URL = Pattern.compile("[a-z][a-z0-9+.-]*:.*");

    /** Inline links and images, definitions of reference links, and HTML attributes. */
    private static final List<Pattern> LINKS = Stream.of(
                    "]\\(\\s*([^)\\s]+)", "(?m)^\\[[^]^]+]: +(\\S+)", "\\b(?:src|href)=\"([^\"]+)\"")
            .map(Pattern::compile)
            .toList();

    /** Returns the targets of all links without a scheme, outside code. */
    List<String> relativeLinks() {
        String prose = CODE_SPAN.matcher(withoutFencedCode()).replaceAll("");
        return LINKS.stream()
                .flatMap(link -> link.matcher(prose).results())
                .map(link -> link.group(1))
                .filter(target -> !URL.matcher(target).matches())
                .toList();
    }

    /** Returns the anchor of each heading; repeated headings are numbered. */
    Set<String> anchors() {
        Set<String> anchors = new HashSet<>();
        HEADING.matcher(withoutFencedCode()).results().forEachOrdered(heading -> {
            String anchor = heading.group(1)
                    .replaceAll("]\\([^)]*\\)", "")
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                    .replace(' ', '-');
            String unique = anchor;
            for (int repeat = 1; !anchors.add(unique); repeat++) {
                unique = anchor + "-" + repeat;
            }
        });
        return anchors;
    }

    private String withoutFencedCode() {
        return FENCED_CODE.matcher(text).replaceAll("");
    }
}
