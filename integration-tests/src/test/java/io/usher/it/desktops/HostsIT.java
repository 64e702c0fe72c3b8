package io.usher.it.desktops;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** The stories that share a {@link HostLab}. */
@Suite(failIfNoTests = false)
@SelectClasses({
    HostFeatureStories.class,
    HostLogonStories.class,
    AgentlessStories.class,
    RefusedClientStories.class,
    FullHostStories.class
})
class HostsIT {}
