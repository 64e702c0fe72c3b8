package io.usher.node.pki;

/**
 * The site's CA in PEM, for transfer between brokers. Its keys appear in no other string form.
 *
 * @param certificate of the CA for clients
 * @param key its private key
 * @param brokersCertificate of the CA for traffic between brokers
 * @param brokersKey its private key
 */
public record AuthorityCopy(String certificate, String key, String brokersCertificate, String brokersKey) {

    @Override
    public String toString() {
        return "copy of the site's authority";
    }
}
