package io.usher.it.desktops;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** The stories that share a {@link PortalLab}. */
@Suite(failIfNoTests = false)
@SelectClasses({
    PortalStories.class,
    PictureStories.class,
    ApplicationStories.class,
    TunnelStories.class,
    HostFailoverStories.class,
    BrokenHostStories.class
})
class PortalIT {}
