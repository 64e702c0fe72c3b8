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
 * @param netbiosName empty if it is the first label of the DNS name
 * @param controllers its Kerberos servers; empty to look them up in DNS
 */
public record WindowsDomain(String name, String netbiosName, List<String> controllers) {

    public static final WindowsDomain NONE = new WindowsDomain("", List.of());

    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,252}");
    private static final Pattern NETBIOS_NAME = Pattern.compile("\\w[\\w.-]{0,14}");

    public WindowsDomain {
        controllers = List.copyOf(controllers);
    }

    /** A domain whose NetBIOS name is the first label of its DNS name. */
    public WindowsDomain(String name, List<String> controllers) {
        this(name, "", controllers);
    }

    /** Whether a text can be the name of a domain. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** Whether a text can be the NetBIOS name of a domain. */
    public static boolean isNetbiosName(String text) {
        return NETBIOS_NAME.matcher(text).matches();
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

    /** Returns the Kerberos realm that the name of an account suggests. */
    Optional<String> realm(WindowsAccount account) {
        String domain = account.domainPart().toUpperCase(Locale.ROOT);
        boolean isOwn = netbiosName.isEmpty()
                ? realm().startsWith(domain + ".") && !isDnsName(domain)
                : netbiosName.equalsIgnoreCase(domain);
        return Optional.of(isOwn ? realm() : domain).filter(WindowsDomain::isDnsName);
    }

    /** Whether the name ends in what may be an alternative UPN suffix of this domain. Only its KDC can tell. */
    boolean mayBeEnterpriseName(WindowsAccount account) {
        return isDnsName(name) && account.isPrincipalName() && !realm(account).equals(Optional.of(realm()));
    }

    String realm() {
        return name.toUpperCase(Locale.ROOT);
    }
}
