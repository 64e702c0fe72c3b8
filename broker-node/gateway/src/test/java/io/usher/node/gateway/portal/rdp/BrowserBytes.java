package io.usher.node.gateway.portal.rdp;

import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERTaggedObject;
import org.bouncycastle.asn1.DERUTF8String;

/** What the RDP client in a browser sends, as far as the gateway reads it. */
public final class BrowserBytes {
    static final int CORE = 7 + 2 + 4 + 2;

    private BrowserBytes() {}

    /** The first message. */
    public static byte[] request(String token) throws IOException {
        return new DERSequence(new ASN1Encodable[] {
                    new DERTaggedObject(0, new ASN1Integer(3390)),
                    new DERTaggedObject(2, new DERUTF8String("elsewhere.example:22")),
                    new DERTaggedObject(3, new DERUTF8String(token)),
                    new DERTaggedObject(6, new DEROctetString(new byte[] {3, 0, 0, 4}))
                })
                .getEncoded();
    }

    /** All packets up to the first picture. */
    public static Buffer sequence() {
        return connectInitial()
                .appendBuffer(erectDomain())
                .appendBuffer(clientInfo(0x10, List.of("corp", "user", "none", "sh", "/")))
                .appendBuffer(confirmActive(20));
    }

    static Buffer connectInitial() {
        return tpkt(Buffer.buffer()
                .appendUnsignedShort(0x7f65)
                .appendString("Duca")
                .appendUnsignedShort(0x80d8)
                .appendUnsignedShortLE(0xc001)
                .appendBytes(new byte[214]));
    }

    static Buffer erectDomain() {
        return tpkt(Buffer.buffer(new byte[] {4, 1, 0, 1, 0}));
    }

    static Buffer clientInfo(int flags, List<String> texts) {
        return clientInfo(flags, texts, 2, "127.0.0.1");
    }

    static Buffer clientInfo(int flags, List<String> texts, int addressFamily, String address) {
        Buffer info = Buffer.buffer().appendIntLE(0x40).appendIntLE(0).appendIntLE(flags);
        texts.forEach(text -> info.appendUnsignedShortLE(2 * text.length()));
        texts.forEach(text -> info.appendBytes((text + "\0").getBytes(StandardCharsets.UTF_16LE)));
        info.appendUnsignedShortLE(addressFamily);
        for (String text : List.of(address + "\0", "C:\0")) {
            info.appendUnsignedShortLE(2 * text.length()).appendBytes(text.getBytes(StandardCharsets.UTF_16LE));
        }
        // Time zone, session id and performance flags.
        return data(info.appendBytes(new byte[172 + 4]).appendIntLE(0x86));
    }

    static Buffer confirmActive(int unacknowledgedFrames) {
        return data(Buffer.buffer()
                .appendUnsignedShortLE(0)
                .appendUnsignedShortLE(0x13)
                .appendBytes(new byte[8])
                .appendUnsignedShortLE(3)
                .appendUnsignedShortLE(0)
                .appendString("web")
                .appendIntLE(2)
                .appendUnsignedShortLE(1)
                .appendUnsignedShortLE(8)
                .appendIntLE(20)
                .appendUnsignedShortLE(0x1e)
                .appendUnsignedShortLE(8)
                .appendIntLE(unacknowledgedFrames));
    }

    static Buffer data(Buffer payload) {
        return tpkt(Buffer.buffer(new byte[] {0x64, 0, 1, 3, (byte) 0xeb, 0x70})
                .appendUnsignedShort(0x8000 | payload.length())
                .appendBuffer(payload));
    }

    static Buffer tpkt(Buffer mcs) {
        return Buffer.buffer(new byte[] {3, 0})
                .appendUnsignedShort(7 + mcs.length())
                .appendBytes(new byte[] {2, (byte) 0xf0, (byte) 0x80})
                .appendBuffer(mcs);
    }
}
