package io.usher.it.desktops;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The desktop that the README's line installs. */
@Stories
class DefaultDesktopStories {
    private static final String CONFIGURE = "/var/lib/dpkg/info/usher-host.postinst configure ";

    private final InstalledSite site;

    DefaultDesktopStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void everyEntryOfTheMenuOpensAWindow() throws IOException {
        play("startEveryEntry", site.newUser());
    }

    @Test
    void aCrashIsACrashAndThePanelOnlyLocksAndLogsOut() throws IOException {
        play("crashAndLogOut", site.newUser());
    }

    @Test
    void aHomeFolderThatRootCannotCreateIsMissing() throws IOException {
        // The lab has no NFS. To root, a read-only file system gives the same answer as an export that squashes root.
        site.host().type("mount --mkdir -t tmpfs -o mode=755 homes /srv/homes");
        // On a lab machine, new mounts do not reach running services.
        site.host().type("systemctl restart usher-agent && mount -o remount,ro /srv/homes");
        site.host().type("pam-auth-update --enable mkhomedir");
        site.afterStory(() -> site.host().type("umount --lazy /srv/homes && pam-auth-update --disable mkhomedir"));
        LabUser user = site.newUser();
        site.host().type("usermod --home /srv/homes/%1$s %1$s".formatted(user.name()));

        play("readOfAMissingHome", user);
    }

    @Test
    void onlyAHostWhoseScreenNobodyUsesLosesItsLoginScreen() {
        assertThat(defaultTargetAfter("! systemctl is-active lightdm")).isEqualTo("multi-user.target");

        assertThat(defaultTargetAfter("systemctl set-default graphical.target && " + CONFIGURE + "1.1.0"))
                .isEqualTo("graphical.target");
        assertThat(defaultTargetAfter("mkdir -p /var/lib/lightdm/data/vera && " + CONFIGURE + "1.0.0"))
                .isEqualTo("graphical.target");
        assertThat(defaultTargetAfter("rmdir /var/lib/lightdm/data/vera && mv /var/log/apt /var/log/apt.away && "
                        + CONFIGURE + "1.0.0 && mv /var/log/apt.away /var/log/apt"))
                .as("if nothing shows that LightDM came with Usher")
                .isEqualTo("graphical.target");
        assertThat(defaultTargetAfter(CONFIGURE + "1.0.0")).isEqualTo("multi-user.target");
    }

    private String defaultTargetAfter(String line) {
        site.host().type(line);
        return site.host().type("systemctl get-default").strip();
    }

    private void play(String story, LabUser user) throws IOException {
        site.runInBrowser("default-desktop.mjs", story, site.portal(0), user.name(), user.password());
    }
}
