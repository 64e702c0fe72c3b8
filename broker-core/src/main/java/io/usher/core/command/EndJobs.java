package io.usher.core.command;

import io.usher.core.model.broker.FeatureLevel;
import io.usher.core.model.host.HostId;
import io.usher.core.model.security.UserName;

/** Audits a request to end a user's detached jobs on a host, of which only its agent knows. Changes no state. */
public record EndJobs(HostId host, UserName user) implements Command {

    @Override
    public FeatureLevel needs() {
        return FeatureLevel.USER_QUOTAS;
    }
}
