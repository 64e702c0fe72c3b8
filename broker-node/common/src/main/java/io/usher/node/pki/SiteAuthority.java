package io.usher.node.pki;

import io.usher.core.model.gateway.GatewayId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The site's own CA, whose keys are in the {@link TlsDirectory} of every broker and nowhere else. It consists of two
 * CAs: one for clients and for what brokers present to them, and one for the traffic between brokers, since any holder
 * of a certificate from the latter counts as a broker.
 */
public final class SiteAuthority {

    /** Organizational unit of broker certificates. */
    public static final String BROKERS = "brokers";
    /** Organizational unit of agent certificates. */
    public static final String AGENTS = "agents";
    /** Organizational unit of gateway certificates. */
    public static final String GATEWAYS = "gateways";
    /** Further organizational unit of gateways that run a portal. */
    public static final String PORTALS = "portals";

    /** Organizational unit of user certificates. */
    public static final String USERS = "users";
    /** Units that say what a certificate is for; no group of a person may have such a name. */
    public static final List<String> RESERVED_UNITS = List.of(BROKERS, AGENTS, GATEWAYS, PORTALS, USERS);

    /** With the UUID of a clone, a further unit in the certificate of its agent. */
    public static final String CLONE_PREFIX = "clone-";

    static final Duration OWN_VALIDITY = Duration.ofDays(3_650);

    /** The lifetime of the certificates of brokers, hosts and gateways. */
    public static final Duration OF_MACHINES = Duration.ofDays(90);

    private static final Duration OF_PEOPLE = Duration.ofDays(30);

    private final TlsDirectory directory;
    private final Authority forClients;
    /** The same as {@link #forClients}, except while the clients renew in a rotation: then it is the old CA. */
    private final Authority forServers;

    private final Authority forBrokers;

    private SiteAuthority(TlsDirectory directory, Authority forClients, Authority forServers, Authority forBrokers) {
        this.forServers = forServers;
        this.directory = directory;
        this.forClients = forClients;
        this.forBrokers = forBrokers;
    }

    /**
     * A certificate with what its holder has to trust.
     *
     * @param certificate with that of the CA behind it, PEM
     * @param authority the CA with the certificates that it revoked, PEM
     * @param end when the certificate ends
     */
    public record Issued(String certificate, String authority, Instant end) {}

    /**
     * Creates the CA of a new site, and the certificates of its first broker.
     *
     * @param site id of the site
     * @param broker id of the broker
     * @param addresses names and addresses at which the broker is reached
     * @throws FileAlreadyExistsException when the directory has a CA: nothing is overwritten
     * @throws IOException when the files cannot be written
     */
    public static void found(TlsDirectory directory, String site, String broker, List<String> addresses, Instant now)
            throws IOException {
        for (Path file : List.of(directory.authority(), directory.brokersAuthority())) {
            if (Files.exists(file)) {
                throw new FileAlreadyExistsException(file.toString());
            }
        }
        PemFiles.makeDirectory(directory.path());
        Authority forClients = Authority.create("Usher site " + site, now, OWN_VALIDITY);
        Authority forBrokers = Authority.create("Usher brokers of site " + site, now, OWN_VALIDITY);
        PemFiles.write(directory.path(), "ca", forClients.credentials());
        PemFiles.write(directory.path(), "brokers-ca", forBrokers.credentials());
        new SiteAuthority(directory, forClients, forClients, forBrokers)
                .renewOwn(holderOfBroker(broker, addresses), now);
    }

    /** The holder of a gateway's certificate. */
    public static Holder holderOfGateway(String name, boolean isPortal) {
        return new Holder(name, isPortal ? List.of(GATEWAYS, PORTALS) : List.of(GATEWAYS), List.of());
    }

    /** The holder of a broker's certificates. */
    public static Holder holderOfBroker(String id, List<String> addresses) {
        return new Holder(id, List.of(BROKERS), addresses);
    }

    /**
     * Reads the CA.
     *
     * @return empty while the directory does not have all of its keys
     * @throws IOException when a file is damaged
     */
    public static Optional<SiteAuthority> in(TlsDirectory directory) throws IOException {
        if (!AuthorityFiles.areThere(directory)) {
            return Optional.empty();
        }
        Optional<Authority> forClients = issuing(directory);
        Authority forServers = read(directory.authority(), directory.authorityKey());
        return Optional.of(new SiteAuthority(
                directory,
                forClients.orElse(forServers),
                forServers,
                read(directory.brokersAuthority(), directory.brokersAuthorityKey())));
    }

    private static Optional<Authority> issuing(TlsDirectory directory) throws IOException {
        try {
            return Optional.of(read(directory.authority(), directory.issuingKey()));
        } catch (NoSuchFileException e) {
            // Not asked beforehand, since a rotation may end in between.
            return Optional.empty();
        }
    }

    private static Authority read(Path bundle, Path key) throws IOException {
        return Authority.of(AuthorityBundle.read(bundle).issuer(key));
    }

    /** Returns the certificate of the CA that issues certificates for a purpose. */
    public X509Certificate certificate(Purpose purpose) {
        return issuer(purpose).credentials().certificate();
    }

    private Authority issuer(Purpose purpose) {
        return switch (purpose) {
            case CLIENT -> forClients;
            case SERVER -> forServers;
            case PEER -> forBrokers;
        };
    }

    /**
     * Returns SHA-256 of the certificate of the CA that brokers show to clients, by which enrolling machines recognize
     * the site.
     */
    public byte[] fingerprint() {
        return fingerprint(certificate(Purpose.SERVER));
    }

    /** Returns SHA-256 of a certificate in DER. */
    public static byte[] fingerprint(X509Certificate certificate) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a certificate that was read has an encoding", e);
        }
    }

    /**
     * Issues a certificate for a key that its holder made.
     *
     * @param purpose with {@link Purpose#PEER} it is of the CA for brokers
     * @throws IOException when the file of the CA cannot be read
     */
    public Issued certify(PublicKey key, Holder holder, Purpose purpose, Instant now) throws IOException {
        return certify(key, holder, purpose, new Authority.Dates(now, Instant.MAX, Optional.empty()));
    }

    /**
     * The same for a certificate that ends after its usual lifetime, or at the given end if that is earlier. That of a
     * program always lasts until the given end.
     */
    public Issued certify(PublicKey key, Holder holder, Purpose purpose, Authority.Dates dates) throws IOException {
        Authority issuer = issuer(purpose);
        Path authority = purpose == Purpose.PEER ? directory.brokersAuthority() : directory.authority();
        Instant usual = dates.now().plus(holder.units().contains(USERS) ? OF_PEOPLE : OF_MACHINES);
        boolean isProgram = holder.units().equals(ProgramCertificate.UNITS);
        Instant end = isProgram || usual.isAfter(dates.end()) ? dates.end() : usual;
        X509Certificate issued =
                issuer.certify(key, holder, purpose, new Authority.Dates(dates.now(), end, dates.logTime()));
        return new Issued(
                PemFiles.text(issued, issuer.credentials().certificate()),
                Files.readString(authority, StandardCharsets.US_ASCII),
                issued.getNotAfter().toInstant());
    }

    /** Whether the CA for clients issued a certificate; during a rotation, the old or the new one. */
    public boolean hasIssued(X509Certificate certificate) {
        return Succession.isSignedBy(certificate(Purpose.CLIENT), certificate)
                || Succession.isSignedBy(certificate(Purpose.SERVER), certificate);
    }

    /**
     * Issues the next certificates of this broker, for the keys that it has.
     *
     * @throws IOException when a file cannot be read or written; each is replaced as a whole, and fits the key
     */
    public void renewOwn(Holder broker, Instant now) throws IOException {
        KeyPair forApi = OwnKeys.in(directory.apiKey());
        PemFiles.replace(
                directory.apiCertificate(),
                certify(forApi.getPublic(), broker, Purpose.SERVER, now).certificate());
        KeyPair forPeers = OwnKeys.in(directory.peerKey());
        PemFiles.replace(
                directory.peerCertificate(),
                certify(forPeers.getPublic(), broker, Purpose.PEER, now).certificate());
    }

    /** Returns the name in the certificate that a broker issues to the gateway on its machine. */
    public static String gatewayBeside(String broker) {
        return GatewayId.nameBeside(broker);
    }
}
