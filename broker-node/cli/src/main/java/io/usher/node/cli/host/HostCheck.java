package io.usher.node.cli.host;

import com.google.common.hash.Hashing;
import io.usher.node.config.Address;
import io.usher.node.nla.CredSsp;
import io.usher.node.nla.HostHandshake;
import io.usher.node.nla.NlaClient;
import io.usher.node.nla.NlaException;
import io.usher.node.nla.WindowsAccount;
import io.usher.node.nla.WindowsDomain;
import io.usher.node.wire.HostNames;
import io.usher.node.wire.Sockets;
import io.usher.proto.v1.HostIdentity;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocket;

/** Connects to an RDP server step by step, as a gateway does, and stops at the first step that fails. For one use. */
final class HostCheck {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String TRUST_ADVICE = "if the change is genuine, accept it with 'usher host trust'";

    private final Address address;
    private final Optional<HostIdentity> trusted;
    private final Optional<User> user;
    private final List<Finding> findings = new ArrayList<>();

    /** The steps in their order, each with what to do if it fails. */
    enum Step {
        DNS("DNS", "correct the DNS record, or the address with 'usher host update --agentless-address'"),
        TCP("TCP", "check that the host is running, that Remote Desktop is on, and that firewalls let this machine in"),
        NEGOTIATION("negotiation", "check that this is the RDP port, and set the host's security layer to TLS"),
        TLS("TLS", "check that the host has TLS 1.2 or later, and a certificate whose key it can read"),
        NLA("NLA", "check the host's event log, and its policies for NTLM and Kerberos");

        private final String title;
        private final String advice;

        Step(String title, String advice) {
            this.title = title;
            this.advice = advice;
        }

        String title() {
            return title;
        }
    }

    /** @param advice empty if the step has succeeded */
    record Finding(Step step, String detail, Optional<String> advice) {}

    /** An account whose password is to be checked. */
    record User(String name, String password, WindowsDomain domain) {

        /** Without the password. */
        @Override
        public String toString() {
            return name;
        }
    }

    HostCheck(Address address, Optional<HostIdentity> trusted, Optional<User> user) {
        this.trusted = trusted;
        this.address = address;
        this.user = user;
    }

    List<Finding> run() {
        try {
            resolve();
            try (Socket socket = HostNames.connect(address.host(), address.port(), TIMEOUT, Socket::new)) {
                socket.setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
                passed("connected to " + socket.getInetAddress().getHostAddress() + ", port " + address.port());
                negotiate(socket);
            }
        } catch (EOFException e) {
            failed("the host closed the connection", current().advice);
        } catch (HostHandshake.OldTlsException e) {
            failed("the host offers only TLS 1.0 or 1.1", "enable TLS 1.2 on the host");
        } catch (IOException | CertificateEncodingException e) {
            failed(Sockets.errorMessage(e), current().advice);
        }
        return List.copyOf(findings);
    }

    private void resolve() throws IOException {
        List<InetSocketAddress> found = HostNames.resolve(address.host(), address.port());
        if (found.isEmpty()) {
            throw new IOException("cannot resolve " + address.host());
        }
        passed(found.stream().map(one -> one.getAddress().getHostAddress()).collect(Collectors.joining(", ")));
    }

    private void negotiate(Socket socket) throws IOException, CertificateEncodingException {
        HostHandshake.Security security = HostHandshake.negotiate(socket);
        if (security == HostHandshake.Security.WITHOUT_TLS) {
            throw new IOException("the host accepts neither TLS nor NLA");
        }
        passed("the host chose " + security);
        SSLSocket tls = HostHandshake.startTls(socket, address.host());
        Certificate certificate = tls.getSession().getPeerCertificates()[0];
        String sha256 = Hashing.sha256().hashBytes(certificate.getEncoded()).toString();
        String shown = tls.getSession().getProtocol() + ", certificate SHA-256 " + sha256;
        if (!trusted.map(HostIdentity::getCertificateSha256).orElse(sha256).equals(sha256)) {
            failed(shown + ", which is not the trusted one", TRUST_ADVICE);
            return;
        }
        passed(shown);
        if (security == HostHandshake.Security.NLA) {
            authenticate(tls, certificate);
        } else if (trusted.filter(HostIdentity::getNla).isPresent()) {
            failed("the host no longer uses NLA", TRUST_ADVICE);
        } else if (user.isPresent()) {
            failed("the host does not use NLA, so it checks no password before a logon", "leave out --user");
        } else {
            passed("not used: the host checks passwords at the logon");
        }
    }

    private void authenticate(SSLSocket tls, Certificate certificate) throws IOException {
        String mechanism = "";
        try {
            if (user.isEmpty()) {
                passed(describe(HostHandshake.greet(tls)));
                return;
            }
            NlaClient client = new NlaClient(user.get().domain());
            WindowsAccount account = client.account(user.get().name());
            CredSsp exchange =
                    client.prepare(account, user.get().password(), address.host(), certificate.getPublicKey());
            mechanism = ", using " + exchange.mechanism();
            HostHandshake.authenticate(tls, exchange);
            passed("accepted " + account + mechanism);
        } catch (NlaException e) {
            failed(e.getMessage() + mechanism, advice(e.kind()));
        }
    }

    private static String describe(HostHandshake.Greeting greeting) {
        return "CredSSP version " + greeting.version()
                + (greeting.dnsName().isEmpty() ? "" : ", name " + greeting.dnsName())
                + (greeting.dnsDomain().isEmpty() ? "" : ", domain " + greeting.dnsDomain())
                + "; add --user to check a password";
    }

    private static String advice(NlaException.Kind kind) {
        return switch (kind) {
            case WRONG_PASSWORD -> "check the name, domain and password; each attempt counts towards a lockout";
            case PASSWORD_EXPIRED -> "change or reset the password";
            case ACCOUNT_LOCKED -> "unlock or enable the account";
            case LOGON_DENIED -> "check the account's logon hours and workstations, and the host's logon rights";
            case ACCOUNT_RESTRICTED ->
                "members of Protected Users need Kerberos; otherwise check the account's policies";
            case WORKSTATION_DENIED -> "add the host and, for NTLM, the name USHER to the account's \"Log On To\" list";
            case NTLM_BLOCKED -> "use Kerberos: add the host by its DNS name, and pass --user and --domain";
            case OUTDATED_HOST -> "install the host's security updates";
            case FAILED -> Step.NLA.advice;
        };
    }

    /** Closing the connection counts as part of the last step. */
    private Step current() {
        return Step.values()[Math.min(findings.size(), Step.values().length - 1)];
    }

    private void passed(String detail) {
        findings.add(new Finding(current(), detail, Optional.empty()));
    }

    private void failed(String detail, String advice) {
        findings.add(new Finding(current(), detail, Optional.of(advice)));
    }
}
