package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.security.SiteDomain;

/** Tells the site the domain of a host's or portal's accounts. A site that has another one keeps it. */
public record AdoptDomain(SiteDomain domain) implements Command {

    @Override
    public FeatureLevel needs() {
        return FeatureLevel.DISTINCT_PEOPLE;
    }

    @Override
    public boolean isIdempotent() {
        return true;
    }
}
