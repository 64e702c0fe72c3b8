package io.usher.node.nla;

import com.google.common.collect.ImmutableMap;
import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The CHALLENGE_MESSAGE of a host (MS-NLMP 2.2.1.2).
 *
 * @param pairs what the host says about itself, by id and in its order
 */
record NtlmChallenge(int flags, ByteString nonce, ImmutableMap<Integer, ByteString> pairs) {

    static final ByteString SIGNATURE = Primitives.zeroTerminated("NTLMSSP");

    /** Hosts send a few names. The limit also keeps the lengths of the answer within their 16 bits. */
    static final int MAX_BYTES = 8 << 10;

    static final int DNS_COMPUTER_NAME = 3;
    static final int DNS_DOMAIN_NAME = 4;
    static final int TIMESTAMP = 7;

    private static final int TYPE = 8;
    private static final int FLAGS = 20;
    private static final int NONCE = 24;
    private static final int PAIRS_LENGTH = 40;
    private static final int PAIRS_OFFSET = 44;
    private static final int HEADER_BYTES = 48;
    private static final int PAIR_HEADER = 4;

    static NtlmChallenge parse(ByteString message) throws NlaException {
        ByteBuffer bytes = message.asReadOnlyByteBuffer().slice().order(ByteOrder.LITTLE_ENDIAN);
        if (message.size() < HEADER_BYTES
                || message.size() > MAX_BYTES
                || !message.startsWith(SIGNATURE)
                || bytes.getInt(TYPE) != 2) {
            throw NlaException.malformed("an NTLM challenge of up to " + MAX_BYTES + " bytes");
        }
        int start = bytes.getInt(PAIRS_OFFSET);
        int length = bytes.getChar(PAIRS_LENGTH);
        if (start < HEADER_BYTES || start > message.size() - length) {
            throw NlaException.malformed("target information within the NTLM challenge");
        }
        return new NtlmChallenge(
                bytes.getInt(FLAGS),
                message.substring(NONCE, NONCE + 8),
                pairs(bytes.slice(start, length).order(ByteOrder.LITTLE_ENDIAN)));
    }

    private static ImmutableMap<Integer, ByteString> pairs(ByteBuffer bytes) throws NlaException {
        Map<Integer, ByteString> pairs = new LinkedHashMap<>();
        while (bytes.remaining() >= PAIR_HEADER) {
            int id = bytes.getChar();
            int length = bytes.getChar();
            if (id == 0) {
                return ImmutableMap.copyOf(pairs);
            }
            if (length > bytes.remaining() || (id == TIMESTAMP && length != Long.BYTES)) {
                break;
            }
            pairs.put(id, ByteString.copyFrom(bytes, length));
        }
        throw NlaException.malformed("well-formed target information in the NTLM challenge");
    }

    /** Returns one of the host's names, fit to be printed; empty if it has sent none. */
    String name(int id) {
        String name = pairs.getOrDefault(id, ByteString.EMPTY).toString(StandardCharsets.UTF_16LE);
        return WindowsDomain.isName(name) ? name : "";
    }
}
