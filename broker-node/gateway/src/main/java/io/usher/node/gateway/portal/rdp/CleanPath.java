package io.usher.node.gateway.portal.rdp;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1TaggedObject;
import org.bouncycastle.asn1.ASN1UTF8String;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERTaggedObject;
import org.bouncycastle.asn1.DERUTF8String;

/**
 * RDCleanPath, the first message in each direction of a desktop's WebSocket: a DER sequence of explicitly tagged
 * fields. The browser asks the gateway to connect and negotiate TLS for it. The gateway chooses the host, so the
 * request's destination is not read.
 */
final class CleanPath {
    /** Room for a sealed launch with the longest command line and eight routes. */
    static final int LARGEST_REQUEST = 8 << 10;

    private static final ASN1Integer VERSION_1 = new ASN1Integer(3390);
    private static final int VERSION = 0;
    private static final int TOKEN = 3;
    private static final int X224 = 6;
    private static final int CERTIFICATES = 7;
    private static final int HOST = 9;

    private CleanPath() {}

    /**
     * Returns the token of a request.
     *
     * @throws RelayException if the bytes are not a valid request
     */
    static String token(byte[] request) {
        if (request.length == 0 || request.length > LARGEST_REQUEST) {
            throw RelayException.malformed("a request of up to " + LARGEST_REQUEST + " bytes");
        }
        try {
            ASN1Sequence fields = ASN1Sequence.getInstance(request);
            if (field(fields, VERSION).filter(VERSION_1::equals).isEmpty()
                    || field(fields, X224).isEmpty()) {
                throw RelayException.malformed("version 1 of RDCleanPath with a connection request");
            }
            return field(fields, TOKEN)
                    .map(token -> ASN1UTF8String.getInstance(token).getString())
                    .orElseThrow(() -> RelayException.malformed("a token"));
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw RelayException.malformed("a request in DER");
        }
    }

    private static Optional<ASN1Encodable> field(ASN1Sequence fields, int tag) {
        for (ASN1Encodable field : fields) {
            if (field instanceof ASN1TaggedObject tagged && tagged.hasContextTag(tag)) {
                return Optional.of(tagged.getExplicitBaseObject());
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the response to send once TLS to the host is established.
     *
     * @param confirm the host's X.224 connection confirm
     * @param certificate the host's own, in DER
     */
    static byte[] connected(byte[] confirm, byte[] certificate) {
        List<ASN1Encodable> fields = List.of(
                new DERTaggedObject(VERSION, VERSION_1),
                new DERTaggedObject(X224, new DEROctetString(confirm)),
                new DERTaggedObject(CERTIFICATES, new DERSequence(new DEROctetString(certificate))),
                // The client requires an address; the host's real one is not disclosed to the browser.
                new DERTaggedObject(HOST, new DERUTF8String("127.0.0.1:3389")));
        try {
            return new DERSequence(fields.toArray(ASN1Encodable[]::new)).getEncoded();
        } catch (IOException e) {
            throw new UncheckedIOException("encoding into memory cannot fail", e);
        }
    }
}
