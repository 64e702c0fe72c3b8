package io.usher.node.wire.direct;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Map;

/** The headers of HTTP/2 (RFC 7541) on a connection whose settings allow no dynamic table. */
final class HeaderBlocks {
    static final String STATUS = ":status";

    /** Entries 8 to 14 of the static table; gRPC needs no other entry of an answer. */
    private static final String[] STATUSES = {"200", "204", "206", "304", "400", "404", "500"};

    private static final int FIRST_STATUS = 8;

    private HeaderBlocks() {}

    /** Adds a header that no proxy may keep in a table, since it may be a secret. */
    static void write(ByteArrayOutputStream block, String name, String value) {
        block.write(0x10);
        writeText(block, 0, name.getBytes(ISO_8859_1));
        writeText(block, 0, value.getBytes(ISO_8859_1));
    }

    /** Adds the headers of a block to those so far. */
    static void read(byte[] bytes, Map<String, String> headers) throws IOException {
        ByteBuffer block = ByteBuffer.wrap(bytes);
        try {
            while (block.hasRemaining()) {
                int first = block.get() & 0xff;
                if ((first & 0xe0) == 0x20) {
                    // A new size of the dynamic table.
                    number(block, first, 0x1f);
                    continue;
                }
                boolean isIndexed = first >= 0x80;
                int index = number(block, first, isIndexed ? 0x7f : first >= 0x40 ? 0x3f : 0x0f);
                boolean isStatus = index >= FIRST_STATUS && index < FIRST_STATUS + STATUSES.length;
                String name = index == 0 && !isIndexed ? text(block) : isStatus ? STATUS : "";
                headers.put(name, !isIndexed ? text(block) : isStatus ? STATUSES[index - FIRST_STATUS] : "");
            }
        } catch (BufferUnderflowException e) {
            throw new IOException("the server sent incomplete headers", e);
        }
    }

    private static void writeText(ByteArrayOutputStream block, int flag, byte[] text) {
        block.write(flag | Math.min(text.length, 0x7f));
        if (text.length >= 0x7f) {
            int rest = text.length - 0x7f;
            for (; rest >= 0x80; rest >>= 7) {
                block.write(0x80 | (rest & 0x7f));
            }
            block.write(rest);
        }
        block.writeBytes(text);
    }

    private static int number(ByteBuffer block, int first, int mask) throws IOException {
        int number = first & mask;
        boolean goesOn = number == mask;
        for (int shift = 0; goesOn; shift += 7) {
            if (shift > 14) {
                throw new IOException("the server sent a header of more than 2 MB");
            }
            byte next = block.get();
            number += (next & 0x7f) << shift;
            goesOn = next < 0;
        }
        return number;
    }

    private static String text(ByteBuffer block) throws IOException {
        byte first = block.get();
        byte[] text = new byte[number(block, first, 0x7f)];
        block.get(text);
        return first < 0 ? Huffman.decode(text) : new String(text, ISO_8859_1);
    }

    /** A class of its own, so that Netty is loaded only when needed: brokers compress only long texts of refusals. */
    private static final class Huffman {
        private Huffman() {}

        static String decode(byte[] text) throws IOException {
            ByteArrayOutputStream block = new ByteArrayOutputStream();
            block.writeBytes(new byte[] {0, 1, 'x'});
            writeText(block, 0x80, text);
            try {
                return String.valueOf(new DefaultHttp2HeadersDecoder(false, Integer.MAX_VALUE)
                        .decodeHeaders(1, Unpooled.wrappedBuffer(block.toByteArray()))
                        .get("x"));
            } catch (Http2Exception e) {
                throw new IOException("the server sent a malformed header", e);
            }
        }
    }
}
