package io.usher.node.nla;

import static com.google.protobuf.ByteString.EMPTY;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.PublicKey;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1InputStream;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERTaggedObject;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/**
 * The host's side of one exchange with NTLM. It is made of the client's own parts, so it shows what the client does
 * with answers, and not that other implementations agree.
 */
public final class FakeNlaHost {

    /** The CHALLENGE_MESSAGE of MS-NLMP 4.2.4.3. */
    static final ByteString CHALLENGE = ByteString.fromHex(
            "4e544c4d53535000020000000c000c003800000033828ae20123456789abcdef00000000000000002400240044000000"
                    + "060070170000000f53006500720076006500720002000c0044006f006d00610069006e0001000c005300650072007600"
                    + "6500720000000000");

    private static final int RESPONSE_FIELD = 20;
    private static final int SESSION_KEY_FIELD = 52;

    private final ByteString userKey;
    private final PublicKey ownKey;
    private NtlmSealing fromClient = NtlmSealing.toHost(EMPTY);

    public FakeNlaHost(WindowsAccount account, String password, PublicKey ownKey) {
        this.userKey = NtlmResponse.key(account, password);
        this.ownKey = ownKey;
    }

    /** Returns the first answer. */
    static ByteString challenge(int version, ByteString token) {
        return new TsRequest(version, token, EMPTY, EMPTY, EMPTY).encode();
    }

    static ByteString error(long status) throws IOException {
        return ByteString.copyFrom(new DERSequence(new ASN1Encodable[] {
                    new DERTaggedObject(0, new ASN1Integer(6)), new DERTaggedObject(4, new ASN1Integer(status))
                })
                .getEncoded());
    }

    /** Answers the client's second message. */
    ByteString accept(ByteString message) throws NlaException {
        TsRequest request = TsRequest.parse(message);
        ByteString proof = field(request.token(), RESPONSE_FIELD).substring(0, 16);
        ByteString sessionKey =
                new Primitives.Rc4(Primitives.hmacMd5(userKey, proof)).apply(field(request.token(), SESSION_KEY_FIELD));
        fromClient = NtlmSealing.toHost(sessionKey);
        // Fails unless the client has used the same password.
        fromClient.unseal(request.binding());
        ByteString hash = Primitives.digest(
                "SHA-256",
                Primitives.zeroTerminated("CredSSP Server-To-Client Binding Hash"),
                request.nonce(),
                ByteString.copyFrom(SubjectPublicKeyInfo.getInstance(ownKey.getEncoded())
                        .getPublicKeyData()
                        .getBytes()));
        return new TsRequest(6, EMPTY, EMPTY, NtlmSealing.fromHost(sessionKey).seal(hash), EMPTY).encode();
    }

    ByteString credentials(ByteString message) throws NlaException {
        return fromClient.unseal(TsRequest.parse(message).credentials());
    }

    /** Plays the whole exchange, and returns the client's TSCredentials. */
    public byte[] accept(Socket tls) throws IOException, NlaException {
        accept(awaitProof(tls)).writeTo(tls.getOutputStream());
        return credentials(read(tls)).toByteArray();
    }

    /** Plays the exchange up to the proof of the password, and returns that message. */
    public static ByteString awaitProof(Socket tls) throws IOException {
        read(tls);
        challenge(6, CHALLENGE).writeTo(tls.getOutputStream());
        return read(tls);
    }

    /** Answers the proof with a status code of Windows. */
    public static void refuse(Socket tls, int status) throws IOException {
        awaitProof(tls);
        error(status).writeTo(tls.getOutputStream());
    }

    private static ByteString read(Socket tls) throws IOException {
        return ByteString.copyFrom(new ASN1InputStream(tls.getInputStream(), TsRequest.MAX_BYTES)
                .readObject()
                .getEncoded());
    }

    private static ByteString field(ByteString message, int at) {
        ByteBuffer bytes = ByteBuffer.wrap(message.toByteArray()).order(ByteOrder.LITTLE_ENDIAN);
        return message.substring(bytes.getInt(at + 4), bytes.getInt(at + 4) + bytes.getChar(at));
    }
}
