package io.usher.node.api.enrollment;

import io.usher.core.model.broker.BrokerId;
import io.usher.core.model.broker.SiteId;
import io.usher.core.model.security.IdentityPattern;
import java.util.List;

/**
 * This broker and its site.
 *
 * @param broker the broker that receives the calls
 * @param apiAddress where it is reached
 * @param administrators identities that its configuration makes administrators
 */
public record OwnSite(SiteId id, BrokerId broker, String apiAddress, List<IdentityPattern> administrators) {

    public OwnSite {
        administrators = List.copyOf(administrators);
    }
}
