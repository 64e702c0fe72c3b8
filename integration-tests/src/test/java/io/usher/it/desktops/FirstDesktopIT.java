package io.usher.it.desktops;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** The stories that share an {@link InstalledSite}. */
@Suite(failIfNoTests = false)
@SelectClasses({
    AvailabilityStories.class,
    ConsoleStories.class,
    DefaultDesktopStories.class,
    DeviceStories.class,
    DegradedStories.class,
    DomainStories.class,
    FirstLogonStories.class,
    GnomeAdministrationStories.class,
    GnomeStories.class,
    MachineChangeStories.class,
    PackageStories.class,
    PipelineStories.class,
    PowerStories.class,
    PrintStories.class,
    TemplateStories.class,
    SiteLossStories.class,
    SiteSecurityStories.class,
    SoundStories.class,
    TabStories.class,
    UserLimitStories.class,
    VirtualIpStories.class,
    XrdpStories.class,
})
class FirstDesktopIT {}
