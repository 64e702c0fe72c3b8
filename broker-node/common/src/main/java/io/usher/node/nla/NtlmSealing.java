package io.usher.node.nla;

import static io.usher.node.nla.Primitives.join;
import static io.usher.node.nla.Primitives.littleEndian;

import com.google.protobuf.ByteString;

/** Signs and encrypts the messages of one direction of an NTLM session (MS-NLMP 3.4). */
final class NtlmSealing {

    private static final int SIGNATURE_BYTES = 16;

    private final ByteString signingKey;
    private final Primitives.Rc4 stream;
    private int sequence;

    private NtlmSealing(ByteString sessionKey, String direction) {
        signingKey = derive(sessionKey, direction + " signing");
        stream = new Primitives.Rc4(derive(sessionKey, direction + " sealing"));
    }

    static NtlmSealing toHost(ByteString sessionKey) {
        return new NtlmSealing(sessionKey, "client-to-server");
    }

    static NtlmSealing fromHost(ByteString sessionKey) {
        return new NtlmSealing(sessionKey, "server-to-client");
    }

    private static ByteString derive(ByteString sessionKey, String use) {
        return Primitives.digest(
                "MD5", sessionKey, Primitives.zeroTerminated("session key to " + use + " key magic constant"));
    }

    ByteString seal(ByteString plain) {
        // The text goes through the key stream before its signature.
        ByteString encrypted = stream.apply(plain);
        return signature(plain).concat(encrypted);
    }

    ByteString unseal(ByteString sealed) throws NlaException {
        if (sealed.size() >= SIGNATURE_BYTES) {
            ByteString plain = stream.apply(sealed.substring(SIGNATURE_BYTES));
            if (Primitives.isEqual(signature(plain), sealed.substring(0, SIGNATURE_BYTES))) {
                return plain;
            }
        }
        throw NlaException.malformed("a message with a valid NTLM signature");
    }

    private ByteString signature(ByteString plain) {
        ByteString number = littleEndian(sequence++, 4);
        ByteString checksum = Primitives.hmacMd5(signingKey, number, plain).substring(0, 8);
        return join(littleEndian(1, 4), stream.apply(checksum), number);
    }
}
