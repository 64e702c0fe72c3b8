package io.usher.node.nla;

import static io.usher.node.nla.Primitives.hmacMd5;
import static io.usher.node.nla.Primitives.join;
import static io.usher.node.nla.Primitives.littleEndian;
import static io.usher.node.nla.Primitives.utf16;
import static io.usher.node.nla.Primitives.zeros;

import com.google.protobuf.ByteString;
import java.util.Map;

/**
 * The NTLMv2 response to a challenge (MS-NLMP 3.3.2).
 *
 * @param bytes prove that the client knows the password
 * @param baseKey what the host can compute as well
 */
record NtlmResponse(ByteString bytes, ByteString baseKey) {

    private static final int VERSIONS = 0x0101;

    /** NTOWFv2. Windows changes the case of each character by itself, so that ß stays. */
    static ByteString key(WindowsAccount account, String password) {
        StringBuilder name = new StringBuilder();
        account.user().chars().forEach(c -> name.append(Character.toUpperCase((char) c)));
        return hmacMd5(Primitives.md4(utf16(password)), utf16(name + account.domain()));
    }

    static NtlmResponse of(
            ByteString key,
            ByteString hostNonce,
            ByteString ownNonce,
            ByteString time,
            Map<Integer, ByteString> pairs) {
        ByteString blob = join(littleEndian(VERSIONS, 8), time, ownNonce, zeros(4));
        for (Map.Entry<Integer, ByteString> pair : pairs.entrySet()) {
            ByteString value = pair.getValue();
            blob = join(blob, littleEndian(pair.getKey(), 2), littleEndian(value.size(), 2), value);
        }
        // The pair that ends the list, and a reserved field.
        blob = blob.concat(zeros(8));
        ByteString proof = hmacMd5(key, hostNonce, blob);
        return new NtlmResponse(proof.concat(blob), hmacMd5(key, proof));
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return "NtlmResponse";
    }
}
