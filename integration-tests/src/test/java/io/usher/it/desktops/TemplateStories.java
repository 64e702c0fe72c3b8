package io.usher.it.desktops;

import static io.usher.it.desktops.ContainerHost.HOLD;
import static io.usher.it.desktops.ContainerHost.HOMES;
import static io.usher.it.desktops.ContainerHost.MACHINES;
import static io.usher.it.desktops.ContainerHost.TEMPLATE;
import static io.usher.it.desktops.InstalledSite.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.usher.it.fixture.Stories;
import io.usher.proto.v1.GetHostResponse;
import io.usher.proto.v1.GetPoolResponse;
import io.usher.proto.v1.GetSiteResponse;
import io.usher.proto.v1.Host;
import io.usher.proto.v1.TemplateStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Packaged brokers create real machines from a template, and delete them. */
@Stories
@Tag("desktops")
class TemplateStories {
    private static final String IDENTITY =
            "sha256sum /etc/machine-id /etc/xrdp/{key.pem,rsakeys.ini} /etc/ssh/ssh_host_ed25519_key";

    private final InstalledSite site;

    TemplateStories(InstalledSite site) {
        this.site = site;
        site.afterStory(() -> site.usher("pool delete lab --yes"));
    }

    @Test
    void aClickCreatesAHostAlthoughThePrimaryDiesAndANewVersionReplacesIt() throws Exception {
        ContainerHost nest = site.nest();
        LabUser user = nest.user();
        nest.followPageUpTo("usher pool update");
        List<String> foreign = addForeignContainers(nest);
        nest.followPageUpTo("machinectl clone");
        site.afterStory(() -> site.usher("resource delete on-demand --yes"));
        // A busy lab must not count as an overloaded clone, for which the pool would create another.
        site.usher("pool update lab --max-machines 2 --counters sessions --yes");
        // Brokers repeat a failed read after ten seconds, which a clone without a stop delay need not last.
        until(
                "every broker has stored the trial clone's applications",
                () -> site.brokers().stream().allMatch(TemplateStories::hasStoredApplications));
        site.usher("pool update lab --stop-delay 0s --yes");
        until(
                "the trial has passed, and its clone is gone",
                () -> status().hasCurrent() && status().getMachineCount() == 0);
        assertThat(nest.files()).isEqualTo(foreign);
        assertThat(site.usher("pool applications lab"))
                .as("the applications are known without a clone")
                .contains("Mousepad");
        site.usher("pool update lab --stop-delay 15m");

        RunningScript browser = clickAndKillThePrimary(nest, user, foreign);
        until("the user has a desktop", () -> Files.exists(nest.server().file(HOMES + user.name() + "/kept")));
        String first = container("lab-001");
        assertThat(status().getMachineCount()).isOne();
        assertThat(nest.files()).hasSize(foreign.size() + 4);

        updateToACloudImage(nest);
        assertThat(host("lab-001").getSessionCount()).isOne();
        assertThatTheyAreDistinctMachines(nest, first, container("lab-002"), user);

        nest.server().type("touch " + HOMES + "go");
        browser.awaitSuccess();
        until("the old machine is gone", () -> status().getOutdatedCount() == 0);
        assertThat(nest.files()).noneMatch(file -> file.contains(first));
        assertThat(host("lab-002").getState()).isEqualTo(Host.State.STATE_UP);

        removeTemplate();
        assertThat(nest.files()).isEqualTo(foreign);
        nest.server().type("ls " + MACHINES + "{lab-{001,002-0badc0de}/precious," + TEMPLATE + "/etc/usher/sealed}");
    }

    private static boolean hasStoredApplications(LabServer broker) {
        return !broker.type("grep -ls Mousepad /var/lib/usher/template-applications/* || true")
                .isBlank();
    }

    /** The console sets the new version, and the page's last command then finds it set. */
    private void updateToACloudImage(ContainerHost nest) throws IOException {
        nest.followPageUpTo("usher host seal");
        assertThat(nest.runCloudInit()).contains("MACAddress=");
        nest.followPageUpTo("usher pool update");
        site.runInBrowser(
                "templates.mjs", InstalledSite.SHARED_PORTAL, "lab", "box1:debian-xfce-2", "box1:lab-002-0badc0de");
        nest.followPageToItsEnd();
        assertThat(status().getCurrent().getNumber()).isEqualTo(2);
        assertThat(nest.typeIn(container("lab-002"), "networkctl status host0; cat /run/cloud-init/result.json"))
                .contains("/10-cloud-init-host0.network", "DataSourceNoCloud");
    }

    @Test
    void aCloneWithoutItsHomeFoldersGetsNoUserUntilTheyAreDeclaredDisposable() throws Exception {
        ContainerHost nest = site.nest();
        LabUser user = nest.user();
        nest.copyWithUnreachableHomes("bare");
        site.usher("pool create lab");
        site.usher("resource create on-demand --pool lab");
        site.afterStory(() -> site.usher("resource delete on-demand --yes"));
        site.usher("pool update lab --template box1:bare --max-machines 1");
        RunningScript browser = site.startBrowser("disposable.mjs", site.portal(0), user.name(), user.password());
        until("the user waits", () -> site.usher("queue list").contains(user.name()));
        until("the clone reports", () -> site.usher("host list").contains("/home is not mounted"));
        assertThatNobodyGotIn(user);

        nest.server().type("rm " + MACHINES + "{bare," + container("lab-001") + "}/etc/fstab");
        until("the trial has failed", () -> site.usher("host list").contains("--disposable-homes true"));
        assertThatNobodyGotIn(user);

        site.usher("pool update lab --disposable-homes true --yes");
        site.usher("pool resume lab");
        browser.awaitSuccess();

        nest.server()
                .type("cd /usr/lib/*/xrdp && cp $(realpath libcommon.so.0) new && mv new $(realpath libcommon.so.0)");
        until(
                "a restart is asked for",
                () -> site.attempt("cluster status").output().contains("xrdp on lab-001 still"));
        assertThat(host("lab-001").getHealth().getProblemsList()).isEmpty();
        removeTemplate();
    }

    private void assertThatNobodyGotIn(LabUser user) throws IOException {
        assertThat(status().hasCurrent()).as("the version is current").isFalse();
        assertThat(site.usher("queue list")).contains(user.name());
        assertThat(site.usher("session list")).doesNotContain(user.name());
    }

    /** One has the name of a host. The other has this site's mark, as after a restore. */
    private List<String> addForeignContainers(ContainerHost nest) throws Exception {
        String id = read("site get", GetSiteResponse.newBuilder()).getSite().getSiteId();
        nest.server()
                .type("cd " + MACHINES + " && mkdir lab-001 lab-002-0badc0de && touch lab-{001,002-0badc0de}/precious"
                        + " && echo usher:" + id
                        + ":lab-002:0badc0de-0000-4000-8000-000000000000 >lab-002-0badc0de.mark");
        assertThat(site.attempt("pool check lab --template box1:lab-001").output())
                .contains("is not sealed");
        assertThat(site.attempt("pool check lab --template box1:" + TEMPLATE).output())
                .contains("has passed", "box1:lab-002-0badc0de");
        return nest.files();
    }

    /** The machine exists with the first primary's token, but the log does not know that it is complete. */
    private RunningScript clickAndKillThePrimary(ContainerHost nest, LabUser user, List<String> foreign)
            throws Exception {
        LabServer primary = site.primary();
        int survivor = (site.brokers().indexOf(primary) + 1) % site.brokers().size();
        nest.server().type("touch " + HOLD);
        String line = "touch kept; until test -e /home/go; do sleep 1; done; exit";
        RunningScript browser = site.startBrowser(
                "on-demand.mjs", site.portal(survivor), user.name(), user.password(), line, "Setting up a new desktop");
        browser.awaitOutput("starting");
        until(
                "the machine exists",
                () -> nest.files().stream()
                        .anyMatch(file -> file.matches("lab-001-[0-9a-f]{8}") && !foreign.contains(file)));
        assertThat(host("lab-001").getPower().getState().name()).isEqualTo("STATE_CREATING");
        primary.type("systemctl kill --signal KILL usher-broker");
        site.afterStory(() -> primary.type("systemctl start usher-broker"));
        nest.server().type("rm " + HOLD);
        return browser;
    }

    private static void assertThatTheyAreDistinctMachines(
            ContainerHost nest, String first, String second, LabUser user) {
        assertThat(nest.typeIn(second, IDENTITY).lines())
                .hasSize(4)
                .doesNotContainAnyElementsOf(
                        nest.typeIn(first, IDENTITY).lines().toList());
        assertThat(nest.typeIn(second, "cat /etc/seen-by-hook; ls /etc/usher"))
                .contains("lab-002.school.example")
                .doesNotContain("seed", "sealed", "first-boot.d");
        assertThat(nest.typeIn(
                        second, "echo %s | runuser -u nobody -- su - %s -c ls".formatted(user.password(), user.name())))
                .as("the directory's password and the shared home")
                .contains("kept");
    }

    /** The guest has no agent, so its trial never ends. */
    @Test
    void libvirtCreatesAndDeletesALinkedAndAFullClone() throws Exception {
        site.usher("pool create lab");
        Hypervisor hypervisor = site.spare();
        hypervisor.setUp(site.brokers());
        hypervisor.createGuest();
        site.afterStory(hypervisor::removeGuest);
        assertThat(site.attempt("pool check lab --template kvm:guest").output())
                .contains("not found in a storage pool");
        hypervisor.createStoragePool();
        assertThat(site.usher("pool check lab --template kvm:guest")).contains("has passed");

        assertThat(createAndDelete(hypervisor, "off")).contains("backing file:");
        assertThat(createAndDelete(hypervisor, "user")).doesNotContain("backing file:");
        assertThat(hypervisor.bootsOfGuest())
                .as("boots from the template's disk")
                .isZero();

        hypervisor.createUefiGuest();
        assertThatAUefiCloneHasItsOwnVariables(hypervisor.server());
    }

    private void assertThatAUefiCloneHasItsOwnVariables(LabServer server) throws Exception {
        String withBootEntry = "cd /var/lib/libvirt/qemu/nvram && grep -l 'boot entry' *";
        assertThat(site.usher("pool check lab --template kvm:uefi")).contains("has passed");
        String domain = create(server, "kvm:uefi --dedicated off");
        assertThat(server.type(withBootEntry).lines()).containsExactly(domain + "_VARS.fd", "uefi_VARS.fd");
        assertThat(server.type("virsh dumpxml " + domain)).contains("secure='yes'");

        assertThat(delete(server)).containsExactly("guest", "uefi", "guest.qcow2");
        assertThat(server.type(withBootEntry).lines()).containsExactly("uefi_VARS.fd");
    }

    /** Returns what qemu-img says about the clone's disk. */
    private String createAndDelete(Hypervisor hypervisor, String dedication) throws Exception {
        LabServer server = hypervisor.server();
        String domain = create(server, "kvm:guest --dedicated " + dedication);
        String disk = server.type("virsh -q domblklist " + domain + " | awk '{ print $2 }'")
                .strip();
        until("it has booted from its own disk", () -> hypervisor.boots(disk) == 1);
        assertThat(server.type("virsh dumpxml " + domain)).contains("<entry name='serial'>lab-001 usher_", "mark=");
        assertThat(disk).endsWith(".qcow2");
        String image = server.type("qemu-img info --force-share " + disk);

        assertThat(delete(server)).containsExactly("guest", "guest.qcow2");
        return image;
    }

    /** Returns the name of the running domain. */
    private String create(LabServer server, String template) throws IOException {
        site.usher("pool update lab --max-machines 1 --template " + template);
        until("a clone runs", () -> server.type("virsh list --name").contains("lab-001-"));
        return container("lab-001");
    }

    /** Returns the domains and volumes that remain. */
    private String[] delete(LabServer server) {
        site.usher("pool update lab --no-template --yes");
        site.usher("host reset lab-001 --yes");
        awaitNoHosts();
        return server.type("virsh list --all --name; ls /var/lib/guests")
                .strip()
                .split("\\s+", -1);
    }

    private void removeTemplate() {
        site.usher("pool update lab --no-template --yes");
        awaitNoHosts();
    }

    private void awaitNoHosts() {
        until(
                "the pool has no hosts",
                () -> read("pool get lab", GetPoolResponse.newBuilder())
                                .getPool()
                                .getHostCount()
                        == 0);
    }

    private String container(String host) throws IOException {
        return host(host).getPower().getClonedMachine().getMachine().replaceFirst(".*:", "");
    }

    private TemplateStatus status() throws IOException {
        return read("pool get lab", GetPoolResponse.newBuilder()).getPool().getTemplateStatus();
    }

    private Host host(String id) throws IOException {
        return read("host get " + id, GetHostResponse.newBuilder()).getHost();
    }

    private <B extends Message.Builder> B read(String command, B response) throws IOException {
        JsonFormat.parser().merge(site.usher(command + " -o json"), response);
        return response;
    }

    private static void until(String what, Callable<Boolean> condition) {
        await(what).atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).until(condition);
    }
}
