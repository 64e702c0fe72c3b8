/**
 * Workarounds for defects of Ratis 3.3. Each class names the defect, the test that fails without the workaround if
 * there is one, and what must change in Ratis. To see whether a new version still needs a workaround, disable it and
 * run that test.
 *
 * <p>Those that need package-private access are in {@code org.apache.ratis.server}. At an upgrade of Ratis also review
 * the classes that supply what it lacks: {@code LeadershipCheck}, {@code LogDirectory}, {@code PeerPortGuard},
 * {@code Reconnector} and {@code Watchdog}.
 */
@NullMarked
package io.usher.node.replication.ratisfixes;

import org.jspecify.annotations.NullMarked;
