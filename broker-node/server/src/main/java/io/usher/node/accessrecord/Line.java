package io.usher.node.accessrecord;

import io.usher.node.accessrecord.AccessEvent.What;
import io.usher.node.accessrecord.AccessEvent.Who;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The stored form of an event: UTF-8, a CRC-32C of the rest in eight hexadecimal digits, then the fields, each after a
 * tab. A later release may add fields at the end. One object is pointed at line after line, and decodes only the fields
 * that are asked for, since a report reads millions. For one thread.
 */
final class Line {
    static final byte END = '\n';

    private static final byte SEPARATOR = '\t';
    private static final int CHECKSUM_DIGITS = 8;
    private static final HexFormat HEX = HexFormat.of();
    private static final Map<String, AccessKind> KINDS =
            Stream.of(AccessKind.values()).collect(Collectors.toUnmodifiableMap(AccessKind::name, kind -> kind));

    // Numbers of the fields.
    private static final int REVISION = 0;
    private static final int COMMAND = 1;
    private static final int EVENT = 2;
    private static final int TIME = 3;
    private static final int KIND = 4;
    private static final int USER = 5;
    private static final int ADDRESS = 6;
    private static final int CLIENT = 7;
    private static final int GATEWAY = 8;
    private static final int RESOURCE = 9;
    private static final int HOST = 10;
    private static final int SESSION = 11;
    private static final int DETAIL = 12;
    private static final int COUNT = 13;
    private static final int FIELDS = 14;

    private final CRC32C checksum = new CRC32C();
    /** Where the separator before each field is, and the end of the last one. */
    private final int[] separators = new int[FIELDS + 1];

    private byte[] bytes = new byte[0];
    private int start;
    private int end;

    static void write(AccessEvent event, ByteArrayOutputStream out) {
        StringBuilder text = new StringBuilder(192);
        EventPosition position = event.position();
        text.append('\t').append(position.revision());
        text.append('\t').append(position.command());
        text.append('\t').append(position.event());
        text.append('\t').append(event.time());
        Who who = event.who();
        What what = event.what();
        append(text, event.kind().name(), who.user(), who.address(), who.client(), who.gateway());
        append(text, what.resource(), what.host(), what.session(), event.detail());
        text.append('\t').append(event.count());
        byte[] fields = text.toString().getBytes(StandardCharsets.UTF_8);
        CRC32C sum = new CRC32C();
        sum.update(fields);
        out.writeBytes(HEX.toHexDigits((int) sum.getValue()).getBytes(StandardCharsets.US_ASCII));
        out.writeBytes(fields);
        out.write(END);
    }

    /** The core refuses control characters in texts; the format does not rely on that. */
    private static void append(StringBuilder text, String... fields) {
        for (String field : fields) {
            text.append('\t').append(field.replace('\t', ' ').replace('\n', ' '));
        }
    }

    /**
     * Points at a line.
     *
     * @param to index of its line end
     * @return false if it is damaged
     */
    boolean read(byte[] buffer, int from, int to) {
        bytes = buffer;
        start = from;
        end = to;
        if (to - from <= CHECKSUM_DIGITS || !matchesChecksum()) {
            return false;
        }
        int found = 0;
        for (int i = from + CHECKSUM_DIGITS; i < to && found <= FIELDS; i++) {
            if (buffer[i] == SEPARATOR) {
                separators[found++] = i;
            }
        }
        if (found == FIELDS) {
            separators[FIELDS] = to;
        }
        return found >= FIELDS;
    }

    private boolean matchesChecksum() {
        checksum.reset();
        checksum.update(bytes, start + CHECKSUM_DIGITS, end - start - CHECKSUM_DIGITS);
        int sum = (int) checksum.getValue();
        for (int i = CHECKSUM_DIGITS - 1; i >= 0; i--, sum >>>= 4) {
            if (bytes[start + i] != HEX.toLowHexDigit(sum)) {
                return false;
            }
        }
        return true;
    }

    /** Copies the line as it is, with the fields that this release does not know. */
    void copyTo(ByteArrayOutputStream out) {
        out.write(bytes, start, end + 1 - start);
    }

    long revision() {
        return number(REVISION);
    }

    EventPosition position() {
        return new EventPosition(revision(), (int) number(COMMAND), (int) number(EVENT));
    }

    long time() {
        return number(TIME);
    }

    AccessKind kind() {
        return KINDS.getOrDefault(text(KIND), AccessKind.UNSPECIFIED);
    }

    String user() {
        return text(USER);
    }

    String address() {
        return text(ADDRESS);
    }

    String resource() {
        return text(RESOURCE);
    }

    String host() {
        return text(HOST);
    }

    String session() {
        return text(SESSION);
    }

    String detail() {
        return text(DETAIL);
    }

    int count() {
        return (int) number(COUNT);
    }

    AccessEvent event() {
        return new AccessEvent(
                position(),
                time(),
                kind(),
                new Who(user(), address(), text(CLIENT), text(GATEWAY)),
                new What(resource(), host(), session()),
                detail(),
                count());
    }

    private String text(int field) {
        int from = separators[field] + 1;
        return new String(bytes, from, separators[field + 1] - from, StandardCharsets.UTF_8);
    }

    private long number(int field) {
        long number = 0;
        for (int i = separators[field] + 1; i < separators[field + 1]; i++) {
            number = number * 10 + bytes[i] - '0';
        }
        return number;
    }
}
