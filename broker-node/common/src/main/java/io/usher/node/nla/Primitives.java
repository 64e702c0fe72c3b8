package io.usher.node.nla;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.digests.MD4Digest;
import org.bouncycastle.crypto.engines.RC4Engine;
import org.bouncycastle.crypto.params.KeyParameter;

/** The encodings and algorithms that NTLM and CredSSP prescribe. Most are weak, and are used only inside TLS. */
final class Primitives {

    private static final SecureRandom RANDOM = new SecureRandom();

    private Primitives() {}

    /** A key stream that goes on from one call to the next. */
    static final class Rc4 {

        private final RC4Engine engine = new RC4Engine();

        Rc4(ByteString key) {
            engine.init(true, new KeyParameter(key.toByteArray()));
        }

        ByteString apply(ByteString in) {
            byte[] out = new byte[in.size()];
            engine.processBytes(in.toByteArray(), 0, out.length, out, 0);
            return ByteString.copyFrom(out);
        }
    }

    static ByteString join(ByteString... parts) {
        return ByteString.copyFrom(List.of(parts));
    }

    static ByteString zeros(int count) {
        return ByteString.copyFrom(new byte[count]);
    }

    static ByteString random(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    static ByteString utf16(String text) {
        return ByteString.copyFrom(text, StandardCharsets.UTF_16LE);
    }

    static ByteString zeroTerminated(String text) {
        return ByteString.copyFromUtf8(text + '\0');
    }

    static ByteString littleEndian(long value, int size) {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return ByteString.copyFrom(bytes.putLong(value).array(), 0, size);
    }

    static boolean isEqual(ByteString one, ByteString other) {
        return MessageDigest.isEqual(one.toByteArray(), other.toByteArray());
    }

    static ByteString md4(ByteString data) {
        Digest md4 = new MD4Digest();
        byte[] hash = new byte[md4.getDigestSize()];
        md4.update(data.toByteArray(), 0, data.size());
        md4.doFinal(hash, 0);
        return ByteString.copyFrom(hash);
    }

    static ByteString digest(String algorithm, ByteString... parts) {
        try {
            return ByteString.copyFrom(
                    MessageDigest.getInstance(algorithm).digest(join(parts).toByteArray()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK lacks " + algorithm, e);
        }
    }

    static ByteString hmacMd5(ByteString key, ByteString... parts) {
        try {
            Mac mac = Mac.getInstance("HmacMD5");
            mac.init(new SecretKeySpec(key.toByteArray(), "HmacMD5"));
            return ByteString.copyFrom(mac.doFinal(join(parts).toByteArray()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK lacks HMAC-MD5", e);
        }
    }
}
