package io.usher.node.replication.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.charset.StandardCharsets;

/**
 * Writes a message from its last byte to its first: the length of a part precedes it, and is known once the part is
 * written.
 */
final class ReverseWriter {

    /** Most commands fit. */
    private static final int INITIAL_BYTES = 256;

    private byte[] bytes = new byte[INITIAL_BYTES];
    private int start = INITIAL_BYTES;

    /** The number of bytes written so far. */
    int size() {
        return bytes.length - start;
    }

    void writeVarint(long value) {
        if ((value & ~0x7fL) == 0 && start > 0) {
            bytes[--start] = (byte) value;
            return;
        }
        int at = reserve(CodedOutputStream.computeUInt64SizeNoTag(value));
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            bytes[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[at] = (byte) rest;
    }

    void writeFixed64(long value) {
        int at = reserve(Long.BYTES);
        for (int i = 0; i < Long.BYTES; i++) {
            bytes[at + i] = (byte) (value >>> (i * Byte.SIZE));
        }
    }

    /** Writes a text and its length. */
    void writeText(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        int at = reserve(encoded.length);
        System.arraycopy(encoded, 0, bytes, at, encoded.length);
        writeVarint(encoded.length);
    }

    /** What was written; the writer is not used any more. */
    ByteString toByteString() {
        return UnsafeByteOperations.unsafeWrap(bytes, start, size());
    }

    /** Makes room in front of what is written, and returns where it begins. */
    private int reserve(int length) {
        if (length > start) {
            byte[] larger = new byte[2 * bytes.length + length];
            System.arraycopy(bytes, start, larger, larger.length - size(), size());
            start = larger.length - size();
            bytes = larger;
        }
        start -= length;
        return start;
    }
}
