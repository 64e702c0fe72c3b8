package io.usher.node.api.server;

import java.util.HashSet;
import java.util.Set;

/**
 * The results of health checks that specify no site when several are served: a service counts as serving when every
 * site serves it. Thread-safe.
 */
final class CombinedHealth {

    private final int sites;
    private final Health whole = new Health();
    /** Guarded by this. */
    private final Set<Health> present = new HashSet<>();

    /** @param sites number of sites that will be served */
    CombinedHealth(int sites) {
        this.sites = sites;
    }

    /** Reports for all sites. */
    Health whole() {
        return whole;
    }

    /** Includes a site. */
    void join(Health site) {
        synchronized (this) {
            present.add(site);
        }
        site.onChange(this::look);
        look();
    }

    /** Removes a site, so that one is missing until it returns. */
    void leave(Health site) {
        site.onChange(() -> {});
        synchronized (this) {
            present.remove(site);
        }
        look();
    }

    private synchronized void look() {
        boolean complete = present.size() == sites;
        whole.canRead(complete && present.stream().allMatch(Health::reads));
        whole.canCommit(complete && present.stream().allMatch(Health::commits));
    }
}
