package io.usher.node.nla;

import com.google.protobuf.ByteString;
import io.usher.node.wire.Sockets;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** The first steps of an RDP connection on a blocking socket: negotiation, TLS and NLA. */
public final class HostHandshake {

    /** An X.224 connection request that offers TLS, with or without NLA. */
    private static final byte[] REQUEST = {3, 0, 0, 19, 14, (byte) 0xE0, 0, 0, 0, 0, 0, 1, 0, 8, 0, 3, 0, 0, 0};

    private static final int TPKT_VERSION = 3;
    private static final int TPKT_HEADER = 4;

    /** Offsets in the connection confirm, after the TPKT header. */
    private static final int TYPE = 7;

    private static final int PROTOCOL = 11;

    private static final int ACCEPTED = 2;

    private HostHandshake() {}

    /** What a host has chosen. */
    public enum Security {
        /** Only the old encryption of RDP, or nothing that was offered. */
        WITHOUT_TLS,
        TLS,
        NLA
    }

    /**
     * What a host with NLA tells anybody about itself. Names that it does not tell are empty.
     *
     * @param version of CredSSP
     */
    public record Greeting(int version, String dnsName, String dnsDomain) {}

    /** The host has only TLS 1.0 or 1.1, which the JDK refuses. */
    public static final class OldTlsException extends SSLException {

        private static final long serialVersionUID = 1L;

        OldTlsException(SSLException cause) {
            super("the host offers only TLS 1.0 or 1.1; enable TLS 1.2 on it", cause);
        }
    }

    /** Offers TLS and NLA. */
    public static Security negotiate(Socket socket) throws IOException {
        socket.getOutputStream().write(REQUEST);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int header = in.readInt();
        if (header >>> 24 != TPKT_VERSION) {
            throw new ProtocolException("the answer is not RDP");
        }
        byte[] confirm = new byte[Math.max(0, (header & 0xFFFF) - TPKT_HEADER)];
        in.readFully(confirm);
        return switch (confirm.length <= PROTOCOL || confirm[TYPE] != ACCEPTED ? 0 : confirm[PROTOCOL]) {
            case 1 -> Security.TLS;
            case 2 -> Security.NLA;
            default -> Security.WITHOUT_TLS;
        };
    }

    /** Starts TLS and accepts any certificate. Each connection has its own context, so no session is resumed. */
    public static SSLSocket startTls(Socket socket, String host) throws IOException {
        return startTls(socket, host, anyCertificate());
    }

    /** Starts TLS, and fails unless the trust manager accepts the certificate. */
    public static SSLSocket startTls(Socket socket, String host, TrustManager trust) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {trust}, null);
            SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(socket, host, socket.getPort(), true);
            tls.startHandshake();
            return tls;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has TLS", e);
        } catch (SSLException e) {
            // Either the JDK refuses the host's choice, or the host sends an alert.
            boolean isOld = String.valueOf(e.getMessage()).matches(".*(protocol version TLS1[01]|protocol_version).*");
            throw isOld ? new OldTlsException(e) : e;
        }
    }

    /** Returns a new trust manager for hosts, whose certificates are self-signed and have to be checked otherwise. */
    public static X509TrustManager anyCertificate() {
        return new AnyCertificate();
    }

    /** Begins NLA, and stops before an account is named. */
    public static Greeting greet(Socket tls) throws IOException, NlaException {
        ByteString none = ByteString.EMPTY;
        new TsRequest(TsRequest.CURRENT_VERSION, Ntlm.NEGOTIATE, none, none, none)
                .encode()
                .writeTo(tls.getOutputStream());
        HostMessages messages = new HostMessages();
        Optional<TsRequest> answer = Optional.empty();
        while (answer.isEmpty()) {
            answer = messages.add(read(tls));
        }
        NtlmChallenge challenge = NtlmChallenge.parse(answer.get().token());
        return new Greeting(
                answer.get().version(),
                challenge.name(NtlmChallenge.DNS_COMPUTER_NAME),
                challenge.name(NtlmChallenge.DNS_DOMAIN_NAME));
    }

    /** Runs an exchange until the host has accepted the account. The host gets no password, so nobody is logged on. */
    public static void authenticate(Socket tls, CredSsp exchange) throws NlaException {
        try {
            exchange.start().writeTo(tls.getOutputStream());
            while (!exchange.isAuthenticated()) {
                exchange.receive(read(tls)).writeTo(tls.getOutputStream());
            }
        } catch (IOException e) {
            throw exchange.interrupted(Sockets.errorMessage(e));
        }
    }

    private static ByteString read(Socket tls) throws IOException {
        byte[] bytes = new byte[TsRequest.MAX_BYTES];
        int count = tls.getInputStream().read(bytes);
        if (count < 0) {
            throw new EOFException("the host closed the connection");
        }
        return ByteString.copyFrom(bytes, 0, count);
    }

    private static final class AnyCertificate implements X509TrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
