package io.usher.node.nla;

import com.google.common.net.InetAddresses;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The Windows domain of users whose names have none.
 *
 * @param name its DNS name, or its NetBIOS name, which is not enough for Kerberos; empty for local accounts
 * @param controllers its Kerberos servers; empty to look them up in DNS
 */
public record WindowsDomain(String name, List<String> controllers) {

    public static final WindowsDomain NONE = new WindowsDomain("", List.of());

    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,252}");

    public WindowsDomain {
        controllers = List.copyOf(controllers);
    }

    /** Whether a text can be the name of a domain. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** Whether a text can be the name or the IP address of a domain controller. */
    public static boolean isController(String text) {
        return isName(text) || InetAddresses.isInetAddress(text);
    }

    /** Whether the name of a domain is its DNS name. */
    public static boolean isDnsName(String text) {
        return isName(text) && text.contains(".");
    }

    /** Returns the account of DOMAIN\name, name@domain or a plain name. */
    public WindowsAccount account(String user) {
        return WindowsAccount.parse(user, name);
    }

    /** Returns the Kerberos realm of an account. A NetBIOS name is by convention the first label of the DNS name. */
    Optional<String> realm(WindowsAccount account) {
        String domain = account.domainPart().toUpperCase(Locale.ROOT);
        return Optional.of(realm().startsWith(domain + ".") && !isDnsName(domain) ? realm() : domain)
                .filter(WindowsDomain::isDnsName);
    }

    String realm() {
        return name.toUpperCase(Locale.ROOT);
    }
}
