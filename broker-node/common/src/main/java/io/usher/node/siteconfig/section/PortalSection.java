package io.usher.node.siteconfig.section;

import io.usher.node.config.AcmeSettings;
import io.usher.node.config.option.ListType;
import io.usher.node.config.option.Option;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.siteconfig.ConfigKey;
import io.usher.node.siteconfig.ConfigProblems;
import io.usher.node.siteconfig.ConfigSection;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.tls.ServerCertificate;
import io.usher.node.tls.SuppliedCertificate;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names of all portals, and the trusted certificate for them. */
public final class PortalSection implements ConfigSection {
    public static final ConfigKey<List<String>> NAMES = ConfigKey.of(
            "DNS names",
            Option.optional(
                    "portal.names",
                    new ListType<>(OptionTypes.text(
                            "NAME", "a DNS name, such as desk.example.net", AcmeSettings::isDomainName)),
                    "['desk.example.net']",
                    "The names that users type. Point them at the portals in your DNS."));
    public static final ConfigKey<URI> ACME_DIRECTORY = ConfigKey.of(
            "ACME directory",
            Option.optional(
                    "portal.acme.directory",
                    OptionTypes.uri(AcmeSettings.DIRECTORY_FORM, AcmeSettings::isDirectory),
                    "https://ca.example/acme/directory",
                    "Each portal orders and renews a certificate there. Setting it agrees to the CA's terms of",
                    "service. For Let's Encrypt: https://acme-v02.api.letsencrypt.org/directory"));
    public static final ConfigKey<String> ACME_EMAIL = ConfigKey.of(
            "ACME contact",
            Option.optional(
                    "portal.acme.email",
                    OptionTypes.text("ADDRESS", AcmeSettings.EMAIL_FORM, AcmeSettings::isEmail),
                    "'it@corp.example'",
                    "An email address for the CA."));
    public static final ConfigKey<String> ACME_CA = ConfigKey.certificates(
                    "CA of the ACME directory", "portal.acme.ca", "Default: the JDK's trust store.")
            .advanced();
    public static final ConfigKey<String> CERTIFICATE = ConfigKey.certificates(
                    "Certificate", "portal.certificate", "Your own certificate and its chain. Preferred to ACME.")
            .advanced();
    public static final ConfigKey<String> KEY = ConfigKey.text(
                    "Private key", "portal.key", "The unencrypted key of that certificate, as PEM.")
            .multiline()
            .secret()
            .advanced();

    @Override
    public String id() {
        return "portal";
    }

    @Override
    public String title() {
        return "Portal name and certificate";
    }

    @Override
    public String help() {
        return "The names at which users open the portal, with a certificate from ACME or your own. Each gateway's own"
                + " names and addresses keep working.";
    }

    @Override
    public Set<ConfigSection.Reader> readers() {
        return Set.of(ConfigSection.Reader.PORTALS);
    }

    @Override
    public List<ConfigKey<?>> keys() {
        return List.of(NAMES, ACME_DIRECTORY, ACME_EMAIL, ACME_CA, CERTIFICATE, KEY);
    }

    @Override
    public void check(ConfigValues values, ConfigProblems problems) {
        problems.needs(ACME_DIRECTORY, NAMES);
        problems.needs(ACME_EMAIL, ACME_DIRECTORY);
        problems.needs(ACME_CA, ACME_DIRECTORY);
        problems.needs(CERTIFICATE, KEY, NAMES);
        problems.needs(KEY, CERTIFICATE);
        if (!Stream.of(CERTIFICATE, KEY, NAMES).allMatch(values::isSet)) {
            return;
        }
        try {
            ServerCertificate certificate = certificate(values);
            if (values.get(NAMES).stream().noneMatch(certificate::covers)) {
                problems.add(NAMES, "the " + certificate + " does not cover " + String.join(" or ", values.get(NAMES)));
            }
        } catch (IOException | GeneralSecurityException e) {
            problems.add(CERTIFICATE, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the certificate of values that have one.
     *
     * @throws GeneralSecurityException if browsers would refuse it now
     */
    public static ServerCertificate certificate(ConfigValues values) throws IOException, GeneralSecurityException {
        Map<Path, byte[]> files = Stream.of(CERTIFICATE, KEY)
                .collect(Collectors.toMap(
                        key -> Path.of(key.name()), key -> values.get(key).getBytes(StandardCharsets.UTF_8)));
        return SuppliedCertificate.of(files, () -> "", Instant.now()).certificate();
    }
}
