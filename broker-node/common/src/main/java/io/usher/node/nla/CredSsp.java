package io.usher.node.nla;

import static com.google.protobuf.ByteString.EMPTY;

import com.google.protobuf.ByteString;
import io.usher.node.nla.NlaException.Kind;
import java.security.PublicKey;
import java.util.Optional;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/**
 * One CredSSP exchange as the client. It does no I/O: the caller passes bytes in and out of a TLS connection, which
 * must not be a resumed one. For one thread at a time.
 *
 * <p>Send {@link #start}, and then what {@link #receive} returns, until the host {@linkplain #isAuthenticated is
 * authenticated}. That checks the password. For a logon, also send {@link #credentials}.
 */
public final class CredSsp {

    private static final int NONCE_BYTES = 32;

    private final Mechanism mechanism;
    private final String description;
    private final ByteString hostKey;
    private final ByteString nonce = Primitives.random(NONCE_BYTES);
    private final HostMessages messages = new HostMessages();
    private boolean isAuthenticated;

    /** @param hostKey of the certificate that the host has presented */
    CredSsp(Mechanism mechanism, String description, PublicKey hostKey) {
        this.mechanism = mechanism;
        this.description = description;
        this.hostKey = ByteString.copyFrom(SubjectPublicKeyInfo.getInstance(hostKey.getEncoded())
                .getPublicKeyData()
                .getBytes());
    }

    /** Returns "Kerberos", or "NTLM" with the reason why not Kerberos. */
    public String mechanism() {
        return description;
    }

    boolean isKerberosIn(String realm) {
        return mechanism instanceof Kerberos kerberos && kerberos.realm().equals(realm);
    }

    /** Returns the first message. */
    public ByteString start() {
        return message(mechanism.firstToken(), EMPTY, EMPTY);
    }

    /** Takes the next bytes of the host, and returns those to send; empty for none. */
    public ByteString receive(ByteString bytes) throws NlaException {
        Optional<TsRequest> received = messages.add(bytes);
        if (received.isEmpty()) {
            return EMPTY;
        }
        if (!mechanism.isEstablished()) {
            ByteString token = mechanism.nextToken(received.get().token());
            if (!mechanism.isEstablished()) {
                throw new NlaException(Kind.FAILED, "the host did not accept the Kerberos ticket");
            }
            return message(token, EMPTY, mechanism.seal(binding("Client-To-Server")));
        }
        if (!Primitives.isEqual(mechanism.unseal(received.get().binding()), binding("Server-To-Client"))) {
            throw new NlaException(Kind.FAILED, "the host has another key than the TLS connection to it");
        }
        isAuthenticated = true;
        return EMPTY;
    }

    /** Whether the host has accepted the account, and has proved that it is the other end of the TLS connection. */
    public boolean isAuthenticated() {
        return isAuthenticated;
    }

    /** Returns the last message, which hands the password to the host. No answer follows. */
    public ByteString credentials(WindowsAccount account, String password) throws NlaException {
        if (!isAuthenticated) {
            throw new IllegalStateException("the host is not authenticated");
        }
        return message(EMPTY, mechanism.seal(TsRequest.passwordCredentials(account, password)), EMPTY);
    }

    /**
     * Returns what it means that the connection has ended or timed out now. Many hosts refuse a password that way.
     *
     * @param how such as "the host closed the connection"
     */
    public NlaException interrupted(String how) {
        return mechanism.hostChecksPassword() && mechanism.isEstablished()
                ? new NlaException(Kind.WRONG_PASSWORD, "the password was not accepted: " + how)
                : new NlaException(Kind.FAILED, how);
    }

    private ByteString binding(String direction) {
        return Primitives.digest(
                "SHA-256", Primitives.zeroTerminated("CredSSP " + direction + " Binding Hash"), nonce, hostKey);
    }

    private ByteString message(ByteString token, ByteString credentials, ByteString binding) {
        return new TsRequest(TsRequest.CURRENT_VERSION, token, credentials, binding, nonce).encode();
    }
}
