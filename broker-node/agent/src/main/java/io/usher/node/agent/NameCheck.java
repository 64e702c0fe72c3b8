package io.usher.node.agent;

import io.usher.core.model.host.HostId;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.UserDomains;
import io.usher.core.model.security.UserName;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the user names of the host match the site's settings for domains. If they do not, users do not get back
 * to their desktops. Each pair of names is logged once. Used by the loop alone.
 */
final class NameCheck {

    /** A host has few users; beyond that number the first ones suffice to show the problem. */
    private static final int MAX_WARNINGS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(NameCheck.class);
    private static final NameForm WITHOUT_DOMAIN = new NameForm(false, UserDomains.DROPPED);

    private final Consumer<String> warn;
    private final Set<String> warned = new HashSet<>();

    NameCheck(HostId host) {
        this(warning -> LOG.warn("host={} {}", host, warning));
    }

    NameCheck(Consumer<String> warn) {
        this.warn = warn;
    }

    /**
     * Checks the current users.
     *
     * @param arriving admitted users, as the brokers name them
     * @param shown users of desktops, as the host names them
     */
    void look(NameForm names, Collection<String> arriving, Collection<UserName> shown) {
        if (arriving.isEmpty()) {
            return;
        }
        for (UserName user : shown) {
            String name = NameForm.lowerCase(user.value());
            arriving.stream()
                    .filter(other -> WITHOUT_DOMAIN.user(other).equals(WITHOUT_DOMAIN.user(name)))
                    .filter(other -> !names.user(other).equals(names.user(name)))
                    // Users of two domains that the site keeps apart are two users.
                    .filter(other -> !areOfTwoDomains(names.user(other), names.user(name)))
                    .forEach(other -> tell("has user '" + name + "' where brokers send '" + other
                            + "', and the site treats them as two users: if they are one, name the site's domain in"
                            + " site.domain-aliases, see 'usher site config show site -o wide'"));
        }
    }

    private static boolean areOfTwoDomains(String one, String other) {
        String first = UserDomains.shortDomainOf(one);
        String second = UserDomains.shortDomainOf(other);
        return !first.isEmpty() && !second.isEmpty() && !first.equals(second);
    }

    private void tell(String warning) {
        if (warned.size() < MAX_WARNINGS && warned.add(warning)) {
            warn.accept(warning);
        }
    }
}
