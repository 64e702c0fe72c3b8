package io.usher.it.loopback;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** Runs the stories of this package on one {@link LoopbackSite}. */
@Suite(failIfNoTests = false)
@SelectPackages("io.usher.it.loopback")
@IncludeClassNamePatterns(".*Stories")
class LoopbackIT {}
