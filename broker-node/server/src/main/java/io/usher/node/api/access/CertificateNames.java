package io.usher.node.api.access;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.usher.node.api.caller.Identity;
import io.usher.node.api.mapping.RoleMapping;
import io.usher.node.pki.ProgramCertificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/** Reads the identity from a client certificate, which the connection has verified. TLS limits its size. */
final class CertificateNames {

    private static final int EMAIL = 1;
    private static final int DNS = 2;
    private static final int URI = 6;

    private static final Map<String, String> KINDS = Map.of("CN", "cn", "OU", "ou", "O", "o");

    private CertificateNames() {}

    /** Returns the identity of the certificate's holder; no identity if the certificate cannot be read. */
    static Identity of(X509Certificate certificate) {
        Optional<ProgramCertificate> program = ProgramCertificate.of(certificate);
        if (program.isPresent()) {
            return Identity.ofCredential(program.get().credential());
        }
        ListMultimap<String, String> byKind = ArrayListMultimap.create();
        try {
            subject(certificate, byKind);
            alternatives(certificate, byKind);
        } catch (NamingException | CertificateParsingException e) {
            return Identity.NONE;
        }
        List<String> names = new ArrayList<>();
        RoleMapping.KINDS.forEach(kind -> byKind.get(kind).forEach(name -> names.add(kind + ":" + name)));
        // Host ids are in lower case, since DNS names are case-insensitive.
        List<String> hosts = Stream.of("cn", "dns")
                .flatMap(kind -> byKind.get(kind).stream())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
        String user = byKind.get("cn").stream().findFirst().orElse("");
        return new Identity(names, user, hosts, byKind.get("ou"));
    }

    /** Only the most specific common name counts, since a holder has one. */
    private static void subject(X509Certificate certificate, ListMultimap<String, String> names)
            throws NamingException {
        List<Rdn> outermostFirst =
                new LdapName(certificate.getSubjectX500Principal().getName(X500Principal.RFC2253)).getRdns();
        boolean isNamed = false;
        for (int i = outermostFirst.size() - 1; i >= 0; i--) {
            // One RDN may have several attributes, such as a name and a serial number.
            for (Attribute said :
                    Collections.list(outermostFirst.get(i).toAttributes().getAll())) {
                String kind = KINDS.get(said.getID().toUpperCase(Locale.ROOT));
                boolean isCommonName = "cn".equals(kind);
                if (kind != null && said.get() instanceof String text && !(isCommonName && isNamed)) {
                    add(names, kind, text);
                    isNamed |= isCommonName;
                }
            }
        }
    }

    private static void alternatives(X509Certificate certificate, ListMultimap<String, String> names)
            throws CertificateParsingException {
        Collection<List<?>> found = certificate.getSubjectAlternativeNames();
        if (found == null) {
            return;
        }
        for (List<?> alternative : found) {
            if (alternative.get(1) instanceof String text) {
                switch ((Integer) alternative.get(0)) {
                    case EMAIL -> add(names, "email", text);
                    case DNS -> add(names, "dns", text);
                    case URI -> add(names, "uri", text);
                    default -> {
                        // IP addresses and other kinds of names do not identify a holder.
                    }
                }
            }
        }
    }

    /** A name with a line break could forge log lines. */
    private static void add(ListMultimap<String, String> names, String kind, String text) {
        boolean isPlain =
                !text.isEmpty() && text.length() <= 256 && text.chars().noneMatch(Character::isISOControl);
        if (isPlain) {
            names.put(kind, text);
        }
    }
}
