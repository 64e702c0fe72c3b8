package io.usher.core.state.encoding;

import io.usher.core.model.AddedLater;
import io.usher.core.model.StoredNames;
import io.usher.core.model.session.Session;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Writes records into SHA-256 in one unambiguous form: every value with its type, every text and list with its length,
 * every record with its stored name and all its components in order of declaration. Since it walks the records
 * themselves, a new component cannot be forgotten; one that was added after the first release is left out while it has
 * its default value, see {@link AddedLater}. Not thread-safe.
 */
public final class CanonicalEncoder {

    // Holds most commands whole; larger ones go through in pieces.
    private static final int BUFFER_BYTES = 512;
    private static final int NUMBER_BYTES = 1 + Long.BYTES;

    private final MessageDigest digest;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int used;

    public CanonicalEncoder() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform must have SHA-256", e);
        }
    }

    public void write(Object value) {
        switch (value) {
            case String text -> writeText('s', text);
            case Long number -> writeNumber('n', number);
            case Integer number -> writeNumber('n', number);
            case Boolean truth -> writeNumber('b', truth ? 1 : 0);
            case Enum<?> constant -> writeText('e', constant.name());
            case Duration duration -> writeNumber('d', duration.toNanos());
            default -> writeComposite(value);
        }
    }

    /** Returns the digest, and begins a new one. */
    public byte[] finish() {
        flush();
        return digest.digest();
    }

    private void writeComposite(Object value) {
        switch (value) {
            case Optional<?> optional -> {
                writeNumber('o', optional.isPresent() ? 1 : 0);
                optional.ifPresent(this::write);
            }
            case OptionalInt optional -> {
                writeNumber('o', optional.isPresent() ? 1 : 0);
                optional.ifPresent(this::write);
            }
            case List<?> list -> {
                writeNumber('l', list.size());
                for (Object element : list) {
                    write(element);
                }
            }
            case Session session -> writeRecord(session.getClass(), session.parts());
            case Record composite -> writeRecord(composite.getClass(), composite);
            default -> throw new IllegalStateException("no canonical form for " + value.getClass());
        }
    }

    private void writeRecord(Class<?> named, Record composite) {
        writeText('r', StoredNames.of(named));
        for (RecordField field : RecordField.of(composite)) {
            writeComponent(field, field.read(composite));
        }
    }

    private void writeComponent(RecordField component, Object value) {
        if (!component.addedLater()) {
            write(value);
        } else if (!DefaultValues.is(value)) {
            // Written with its name: otherwise the next component could be taken for a left-out one.
            writeText('c', component.name());
            write(value);
        }
    }

    private void writeText(char type, String text) {
        if (text.length() <= buffer.length - used - NUMBER_BYTES && copyAscii(text, used + NUMBER_BYTES)) {
            writeNumber(type, text.length());
            used += text.length();
            return;
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        writeNumber(type, bytes.length);
        if (bytes.length > buffer.length - used) {
            flush();
        }
        if (bytes.length > buffer.length) {
            digest.update(bytes);
        } else {
            System.arraycopy(bytes, 0, buffer, used, bytes.length);
            used += bytes.length;
        }
    }

    /** Most texts need no encoding, and so no array of their own. False when this one does. */
    private boolean copyAscii(String text, int at) {
        int all = 0;
        for (int i = 0; i < text.length(); i++) {
            all |= text.charAt(i);
            buffer[at + i] = (byte) text.charAt(i);
        }
        return all <= Byte.MAX_VALUE;
    }

    private void writeNumber(char type, long number) {
        if (buffer.length - used < NUMBER_BYTES) {
            flush();
        }
        buffer[used++] = (byte) type;
        for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            buffer[used++] = (byte) (number >>> shift);
        }
    }

    private void flush() {
        digest.update(buffer, 0, used);
        used = 0;
    }
}
