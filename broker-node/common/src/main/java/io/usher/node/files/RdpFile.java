package io.usher.node.files;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The settings file of Remote Desktop clients: one {@code name:type:value} on each line, where the type is {@code s}
 * for a text and {@code i} for a number. Not thread-safe.
 */
public final class RdpFile {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** Whatever a client might take for the end of a line or of the file. */
    private static final Pattern LINE_BREAK = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    /** The type and value of each setting, in the order of the file. */
    private final Map<String, String> settings = new LinkedHashMap<>();

    /** Reads the {@link #text} of a file. */
    public static RdpFile parse(String text) {
        RdpFile file = new RdpFile();
        text.lines()
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> file.put(parts[0], parts[1]));
        return file;
    }

    /** Adds or replaces a setting. Control characters become spaces, so that no value adds a line. */
    public RdpFile set(String name, String value) {
        return put(name, "s:" + value);
    }

    /** Adds or replaces a setting. */
    public RdpFile set(String name, int value) {
        return put(name, "i:" + value);
    }

    private RdpFile put(String name, String typedValue) {
        settings.put(name, LINE_BREAK.matcher(typedValue).replaceAll(" "));
        return this;
    }

    public RdpFile remove(String name) {
        settings.remove(name);
        return this;
    }

    public String text() {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + ":" + setting.getValue() + "\r\n")
                .collect(Collectors.joining());
    }

    /** Returns the file as clients read it: ASCII if possible, otherwise UTF-16 after a byte order mark. */
    public byte[] bytes() {
        String text = text();
        return StandardCharsets.US_ASCII.newEncoder().canEncode(text)
                ? text.getBytes(StandardCharsets.US_ASCII)
                : (BYTE_ORDER_MARK + text).getBytes(StandardCharsets.UTF_16LE);
    }
}
