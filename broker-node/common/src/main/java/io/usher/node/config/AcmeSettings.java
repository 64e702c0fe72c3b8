package io.usher.node.config;

import com.google.common.net.InetAddresses;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Where a gateway orders its portal's certificate.
 *
 * @param directory URL of the CA's ACME directory
 * @param email contact address of the account
 * @param authorities PEM, for verifying that URL; empty for the JDK's trust store
 */
public record AcmeSettings(URI directory, List<String> names, Optional<String> email, Optional<Path> authorities) {

    public static final String DIRECTORY_FORM = "an https URL, such as https://ca.example/acme/directory";
    public static final String EMAIL_FORM = "one email address, such as it@corp.example";

    public AcmeSettings {
        names = names.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    public static boolean isDirectory(URI uri) {
        return "https".equals(uri.getScheme()) && uri.getHost() != null && uri.getUserInfo() == null;
    }

    public static boolean isEmail(String text) {
        return text.matches("[\\w.+'-]{1,64}@[A-Za-z0-9.-]{1,253}");
    }

    /** Whether a host is a DNS name with a domain, which a CA can validate. */
    public static boolean isDomainName(String host) {
        return host.matches("[A-Za-z0-9][A-Za-z0-9.-]*\\.[A-Za-z0-9-]+") && !InetAddresses.isInetAddress(host);
    }

    /** Describes what is ordered, on one line. Certificates and failures of another order do not count. */
    public String order() {
        return String.join(", ", names) + " from " + directory;
    }
}
