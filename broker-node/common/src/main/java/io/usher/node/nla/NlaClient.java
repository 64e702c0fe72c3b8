package io.usher.node.nla;

import com.google.common.net.InetAddresses;
import java.security.PublicKey;

/** Prepares CredSSP exchanges: with Kerberos where that is possible, and otherwise with NTLM. Thread-safe. */
public final class NlaClient {

    private final WindowsDomain domain;
    private final KerberosClient kerberos;

    public NlaClient(WindowsDomain domain) {
        this.domain = domain;
        this.kerberos = new KerberosClient(domain);
    }

    /**
     * Whether the exchange, once it has succeeded, proves the host's name. NTLM proves none, and a user's name can lead
     * to the KDC of any other realm than the configured one.
     */
    public boolean provesHost(CredSsp exchange) {
        return exchange.isKerberosIn(domain.realm());
    }

    public WindowsDomain domain() {
        return domain;
    }

    /** Returns the account of DOMAIN\name, name@domain or a plain name. */
    public WindowsAccount account(String user) {
        return domain.account(user);
    }

    /**
     * Prepares an exchange. Blocks while it asks the KDC.
     *
     * @param host name or IP address of the host; empty if it is not known
     * @param hostKey of the certificate that the host has presented
     * @throws NlaException if the KDC has refused the account or its password, which NTLM then does not try again
     */
    public CredSsp prepare(WindowsAccount account, String password, String host, PublicKey hostKey)
            throws NlaException {
        String service = host.isEmpty() ? "" : "TERMSRV/" + host;
        String obstacle;
        if (!WindowsDomain.isName(host) || InetAddresses.isInetAddress(host)) {
            obstacle = "Kerberos needs the host's name, not its address";
        } else {
            try {
                Kerberos ticket = kerberos.ticket(account, password, service);
                return new CredSsp(ticket, "Kerberos", hostKey);
            } catch (KerberosClient.UnavailableException e) {
                obstacle = e.getMessage();
            }
        }
        return new CredSsp(new Ntlm(account, password, service), "NTLM (" + obstacle + ")", hostKey);
    }
}
