package io.usher.node.nla;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1EncodableVector;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1TaggedObject;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERTaggedObject;

/**
 * A message of CredSSP (MS-CSSP 2.2.1), in DER. Fields that are absent are empty.
 *
 * @param token of Kerberos or NTLM
 * @param credentials the sealed account and password
 * @param binding the sealed hash of the host's public key and the nonce
 */
record TsRequest(int version, ByteString token, ByteString credentials, ByteString binding, ByteString nonce) {

    static final int CURRENT_VERSION = 6;

    /** Of a message from the host, which has no Kerberos ticket in it and is far smaller. */
    static final int MAX_BYTES = 16 << 10;

    private static final int SEQUENCE = 0x30;
    private static final int LONG_LENGTH = 0x80;

    private static final int VERSION = 0;
    private static final int TOKENS = 1;
    private static final int CREDENTIALS = 2;
    private static final int BINDING = 3;
    private static final int ERROR_CODE = 4;
    private static final int NONCE = 5;

    private static final int PASSWORD_CREDENTIALS = 1;

    /** Returns the size of the message that begins with these bytes; empty if it takes more of them to tell. */
    static OptionalInt size(ByteString start) throws NlaException {
        if (start.size() < 2) {
            return OptionalInt.empty();
        }
        int first = Byte.toUnsignedInt(start.byteAt(1));
        int header = first < LONG_LENGTH ? 2 : 2 + first - LONG_LENGTH;
        if (start.byteAt(0) != SEQUENCE || first == LONG_LENGTH || header > 2 + Integer.BYTES) {
            throw NlaException.malformed("a CredSSP message");
        }
        if (start.size() < header) {
            return OptionalInt.empty();
        }
        long length = first < LONG_LENGTH ? first : 0;
        for (int i = 2; i < header; i++) {
            length = (length << Byte.SIZE) | Byte.toUnsignedInt(start.byteAt(i));
        }
        if (header + length > MAX_BYTES) {
            throw NlaException.malformed("a CredSSP message of up to " + MAX_BYTES + " bytes");
        }
        return OptionalInt.of(header + (int) length);
    }

    /** @throws NlaException if it is malformed, or reports an error */
    static TsRequest parse(ByteString message) throws NlaException {
        try {
            Map<Integer, ASN1Encodable> fields = fields(ASN1Sequence.getInstance(message.toByteArray()));
            int status = number(fields, ERROR_CODE);
            if (status != 0) {
                throw NlaException.ofStatus(status);
            }
            ByteString token = Optional.ofNullable(fields.get(TOKENS))
                    .map(ASN1Sequence::getInstance)
                    .filter(tokens -> tokens.size() > 0)
                    .map(tokens -> bytes(fields(ASN1Sequence.getInstance(tokens.getObjectAt(0))), 0))
                    .orElse(ByteString.EMPTY);
            return new TsRequest(
                    number(fields, VERSION),
                    token,
                    bytes(fields, CREDENTIALS),
                    bytes(fields, BINDING),
                    bytes(fields, NONCE));
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw NlaException.malformed("a CredSSP message in DER");
        }
    }

    private static Map<Integer, ASN1Encodable> fields(ASN1Sequence sequence) {
        Map<Integer, ASN1Encodable> fields = new HashMap<>();
        for (ASN1Encodable field : sequence) {
            ASN1TaggedObject tagged = ASN1TaggedObject.getInstance(field);
            fields.put(tagged.getTagNo(), tagged.getExplicitBaseObject());
        }
        return fields;
    }

    /** Status codes come both as negative numbers and as large ones. */
    private static int number(Map<Integer, ASN1Encodable> fields, int tag) {
        return Optional.ofNullable(fields.get(tag))
                .map(field -> ASN1Integer.getInstance(field).getValue().intValue())
                .orElse(0);
    }

    private static ByteString bytes(Map<Integer, ASN1Encodable> fields, int tag) {
        return Optional.ofNullable(fields.get(tag))
                .map(field ->
                        ByteString.copyFrom(ASN1OctetString.getInstance(field).getOctets()))
                .orElse(ByteString.EMPTY);
    }

    ByteString encode() {
        ASN1EncodableVector fields = new ASN1EncodableVector();
        fields.add(new DERTaggedObject(VERSION, new ASN1Integer(version)));
        if (!token.isEmpty()) {
            fields.add(new DERTaggedObject(TOKENS, new DERSequence(new DERSequence(field(0, token)))));
        }
        if (!credentials.isEmpty()) {
            fields.add(field(CREDENTIALS, credentials));
        }
        if (!binding.isEmpty()) {
            fields.add(field(BINDING, binding));
        }
        if (!nonce.isEmpty()) {
            fields.add(field(NONCE, nonce));
        }
        return encoded(new DERSequence(fields));
    }

    /** Returns TSCredentials with a password, not yet sealed. */
    static ByteString passwordCredentials(WindowsAccount account, String password) {
        ByteString texts = encoded(new DERSequence(new ASN1Encodable[] {
            field(0, Primitives.utf16(account.domain())),
            field(1, Primitives.utf16(account.user())),
            field(2, Primitives.utf16(password))
        }));
        return encoded(new DERSequence(
                new ASN1Encodable[] {new DERTaggedObject(0, new ASN1Integer(PASSWORD_CREDENTIALS)), field(1, texts)}));
    }

    private static ASN1Encodable field(int tag, ByteString bytes) {
        return new DERTaggedObject(tag, new DEROctetString(bytes.toByteArray()));
    }

    private static ByteString encoded(DERSequence sequence) {
        try {
            return ByteString.copyFrom(sequence.getEncoded());
        } catch (IOException e) {
            throw new UncheckedIOException("encoding into memory cannot fail", e);
        }
    }
}
