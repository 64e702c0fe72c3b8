package io.usher.node.nla;

import com.google.protobuf.ByteString;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSCredential;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.GSSName;
import org.ietf.jgss.MessageProp;
import org.ietf.jgss.Oid;

/** The JDK's Kerberos inside SPNEGO, with mutual authentication. */
final class Kerberos implements Mechanism {

    private static final String SPNEGO = "1.3.6.1.5.5.2";

    /** With this type of name the JDK takes the host's name as it is, and does not ask DNS for another. */
    private static final String PRINCIPAL_NAME = "1.2.840.113554.1.2.2.1";

    private final String realm;
    private final GSSContext context;
    private final ByteString firstToken;

    private interface Call {

        byte[] run(byte[] in) throws GSSException;
    }

    /** Gets a ticket for a service from the KDC. To be called as the subject that has logged in. */
    Kerberos(String service, String realm) throws GSSException {
        this.realm = realm;
        GSSManager manager = GSSManager.getInstance();
        Oid spnego = new Oid(SPNEGO);
        GSSCredential own =
                manager.createCredential(null, GSSCredential.DEFAULT_LIFETIME, spnego, GSSCredential.INITIATE_ONLY);
        GSSName host = manager.createName(service + "@" + realm, new Oid(PRINCIPAL_NAME));
        context = manager.createContext(host, spnego, own, GSSContext.DEFAULT_LIFETIME);
        context.requestMutualAuth(true);
        context.requestConf(true);
        context.requestInteg(true);
        firstToken = ByteString.copyFrom(context.initSecContext(new byte[0], 0, 0));
    }

    /** Returns the realm whose KDC has checked the password, and was asked for the host's ticket. */
    String realm() {
        return realm;
    }

    @Override
    public ByteString firstToken() {
        return firstToken;
    }

    @Override
    public ByteString nextToken(ByteString ofHost) throws NlaException {
        return call(ofHost, in -> context.initSecContext(in, 0, in.length));
    }

    @Override
    public boolean isEstablished() {
        return context.isEstablished();
    }

    @Override
    public boolean hostChecksPassword() {
        return false;
    }

    @Override
    public ByteString seal(ByteString plain) throws NlaException {
        return call(plain, in -> context.wrap(in, 0, in.length, new MessageProp(true)));
    }

    @Override
    public ByteString unseal(ByteString sealed) throws NlaException {
        return call(sealed, in -> context.unwrap(in, 0, in.length, new MessageProp(true)));
    }

    private static ByteString call(ByteString in, Call call) throws NlaException {
        try {
            byte[] out = call.run(in.toByteArray());
            return out == null ? ByteString.EMPTY : ByteString.copyFrom(out);
        } catch (GSSException | RuntimeException e) {
            // The JDK's parsers throw unchecked exceptions for some malformed tokens.
            throw new NlaException(NlaException.Kind.FAILED, "Kerberos with the host failed: " + e.getMessage());
        }
    }
}
