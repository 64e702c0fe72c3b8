package io.usher.node.pki;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.slf4j.LoggerFactory;

/**
 * The subject of a certificate.
 *
 * @param commonName 1 to 64 characters
 * @param units organizational units: those that a role table may name, and the groups of a user
 * @param addresses host names and IP addresses under which a server is reached; empty for a client
 */
public record Holder(String commonName, List<String> units, List<String> addresses) {

    private static final int MAX_LENGTH = 64;

    public Holder {
        units = List.copyOf(units);
        addresses = List.copyOf(addresses);
        require("name", commonName);
        units.forEach(unit -> require("unit", unit));
        addresses.forEach(address -> require("address", address));
    }

    /**
     * Returns the holder of a client's certificate.
     *
     * @throws GeneralSecurityException when its names cannot be read, or are none that this CA issues
     */
    public static Holder of(X509Certificate client) throws GeneralSecurityException {
        List<String> units = new ArrayList<>();
        String name = "";
        try {
            for (Rdn part : new LdapName(client.getSubjectX500Principal().getName(X500Principal.RFC2253)).getRdns()) {
                if (part.getType().equalsIgnoreCase("CN")) {
                    name = String.valueOf(part.getValue());
                } else if (part.getType().equalsIgnoreCase("OU")) {
                    units.add(String.valueOf(part.getValue()));
                }
            }
            return new Holder(name, units, List.of());
        } catch (InvalidNameException | IllegalArgumentException e) {
            throw new GeneralSecurityException("the subject of the certificate is malformed", e);
        }
    }

    private static void require(String what, String text) {
        boolean isPlain = text.chars().noneMatch(Character::isISOControl);
        if (text.isBlank() || text.length() > MAX_LENGTH || !isPlain) {
            throw new IllegalArgumentException("a " + what + " must have 1 to " + MAX_LENGTH
                    + " characters and no line breaks, found '" + text.replaceAll("\\p{Cntrl}", "?") + "'");
        }
    }

    /** What gets a host, a gateway or a person a new certificate from the site's CA, as advice in a message. */
    public String howToJoinAgain() {
        if (units.contains(SiteAuthority.AGENTS)) {
            return "run 'usher host join' with a new token from 'usher token create host'";
        }
        return units.contains(SiteAuthority.GATEWAYS)
                ? "run 'usher gateway join' with a new token from 'usher token create gateway'"
                : "run 'usher login' with a new token from 'usher token create user " + commonName + "'";
    }

    /** The common name of the first certificate in a file; empty if the file is missing or damaged. */
    public static Optional<String> nameIn(Path file) {
        try {
            return Optional.of(of(PemFiles.readCertificates(file).get(0)).commonName());
        } catch (IOException | GeneralSecurityException e) {
            LoggerFactory.getLogger(Holder.class).debug("cannot read {}", file, e);
            return Optional.empty();
        }
    }
}
