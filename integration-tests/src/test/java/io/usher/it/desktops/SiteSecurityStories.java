package io.usher.it.desktops;

import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.usher.it.fixture.Stories;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The defenses of an installed site, with real PAM and real sessions. */
@Stories
@Tag("desktops")
class SiteSecurityStories {

    private final InstalledSite site;

    SiteSecurityStories(InstalledSite site) {
        this.site = site;
    }

    @Test
    void wrongPasswordsCountAcrossPortals() throws IOException {
        LabUser user = site.newUser();
        play("wrongPasswordsCountAcrossPortals", user);

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(site.usher("report failures"))
                        .containsPattern("sign-in-failed +" + user + " +10\\.99\\.0\\.1 .*wrong-password"));
    }

    @Test
    void onlyASecondFactorLeadsToANewPasswordAndASession() throws IOException {
        site.usher("security update --second-factor=required");
        site.afterStory(() -> site.usher("security update --second-factor=off --enroll-until=always --yes"));

        LabUser user = site.newUser();
        site.host().type("chage --lastday 0 " + user.name());

        play("onlyACodeLeadsToTheDesktop", user);
    }

    @Test
    void aTabStaysConnectedWhileTheCaIsRotated() throws IOException {
        play("theDesktopOutlivesTheCa", site.newUser());
    }

    @Test
    void anIdleRdpClientIsWarnedAndDisconnectedAndDoesNotComeBack() throws IOException {
        site.usher("pool update office --idle-timeout 20s");
        site.afterStory(() -> site.usher("pool update office --idle-timeout never"));
        LabUser user = site.newUser();
        String file = site.host().file("/root/idle.rdp").toString();
        new TrustingBrowser(site, InstalledSite.VIRTUAL_IP)
                .run("downloadFile", InstalledSite.SHARED_PORTAL, user.name(), user.password(), file);
        DesktopClient client =
                site.lab().openWithClientOf(site.host(), user, List.of("/root/idle.rdp", "+auto-reconnect"));
        site.afterStory(client);

        List<String> warning =
                await().atMost(LIMIT).until(() -> site.processes(user, "gxmessage"), found -> !found.isEmpty());
        site.lab().typeIntoWindow("here");
        await("the input has started the time again, so another warning follows")
                .atMost(LIMIT)
                .until(() -> !warning.containsAll(site.processes(user, "gxmessage")));

        client.awaitEnd(LIMIT);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(site.usher("session list --user " + user.name()))
                        .contains("DISCONNECTED"));
        assertThat(site.host()
                        .type("journalctl --unit usher-agent")
                        .lines()
                        .filter(line ->
                                line.contains("disconnected the idle") && line.contains("'" + user.name() + "'")))
                .hasSize(1);
    }

    @Test
    void programsThatTheAgentRunsForUsersCannotNotifySystemd() {
        int systemd = Integer.parseInt(site.host()
                .type("systemctl --version | awk 'NR == 1 { print $2 }'")
                .strip());

        assertThat(site.host().type("systemctl show --value -p NotifyAccess usher-agent"))
                .isEqualTo(systemd >= 254 ? "main\n" : "all\n");
    }

    @Test
    void theGatewayCannotReadTheBrokersFiles() {
        keepsTheGatewayFromTheBroker(site.brokers().get(0));
        keepsTheGatewayFromTheBroker(site.brokers().get(1));
    }

    private void play(String story, LabUser user) throws IOException {
        site.runInBrowser("first-security.mjs", story, site.portal(0), site.portal(1), user.name(), user.password());
    }

    private static void keepsTheGatewayFromTheBroker(LabServer machine) {
        String gateway = "$(systemctl show --value -p MainPID usher-gateway)";
        assertThat(machine.type("stat -c %U /proc/" + gateway + "/ /var/lib/usher-gateway/client.key")
                        .lines())
                .containsExactly("usher-gateway", "usher-gateway");
        String brokerFiles = " /var/lib/usher-tls/ca.key /var/lib/usher/identity /run/usher/broker.sock";
        machine.type("ls" + brokerFiles);
        assertThat(machine.type("for file in" + brokerFiles + "; do"
                        + " if runuser -u usher-gateway -- test -r $file -o -w $file; then echo permitted $file; fi;"
                        + " if test -e /proc/" + gateway + "/root$file; then echo visible $file; fi; done"))
                .isBlank();
        assertThat(machine.type("cat /etc/usher/gateway.yaml")).doesNotContain("resource:", "ports:");
        String ofEarlierRelease = " /var/lib/usher-gateway/earlier.key";
        assertThat(machine.type("install -o usher -m 600 /dev/null" + ofEarlierRelease
                        + " && /usr/lib/usher/lib/gateway-user-hook && stat -c %U" + ofEarlierRelease))
                .isEqualTo("usher-gateway\n");
    }
}
