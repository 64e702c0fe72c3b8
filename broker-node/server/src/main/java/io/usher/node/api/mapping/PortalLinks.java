package io.usher.node.api.mapping;

import com.google.common.net.HostAndPort;
import io.usher.core.state.BrokerView;
import io.usher.node.siteconfig.section.PortalSection;
import java.util.Optional;

/** Finds where links to the portal lead. They carry sign-ins, so only what administrators have set counts. */
public final class PortalLinks {

    private PortalLinks() {}

    /** Returns the portal URL, or else one with the portal's first name or the site's address, or else nothing. */
    public static String url(BrokerView view) {
        String url = view.securitySettings().portalUrl();
        return url.isEmpty()
                ? name(view)
                        .or(() -> view.sharedAddress().map(address -> address.host()))
                        .map(host -> "https://" + HostAndPort.fromHost(host))
                        .orElse("")
                : url;
    }

    private static Optional<String> name(BrokerView view) {
        return view.config().values(PortalSection.NAMES.name()).stream().findFirst();
    }
}
