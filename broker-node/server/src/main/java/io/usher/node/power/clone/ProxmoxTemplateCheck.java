package io.usher.node.power.clone;

import com.google.common.base.Splitter;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.ProxmoxApi;
import io.usher.node.power.ProxmoxObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One check of a template on Proxmox VE. It only reads. */
final class ProxmoxTemplateCheck {
    private static final Pattern RELEASE = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");
    private static final Pattern VOLUME = Pattern.compile("([\\w.-]+):.*");
    private static final Pattern CLOUD_INIT = Pattern.compile(".*[:/](vm-\\d+-)?cloudinit(\\.\\w+)?");
    private static final String[] RIGHTS_ON_POOL = {
        "VM.Allocate", "VM.Audit", "VM.Config.HWType", "VM.Config.Network", "VM.Config.Options", "VM.PowerMgmt"
    };

    private final ProxmoxApi api;
    private final DriverCall call;
    private final ProxmoxObject config;
    private final List<String> problems = new ArrayList<>();
    private final Map<String, Set<String>> rightsByPath = new LinkedHashMap<>();
    private final Set<String> storages = new TreeSet<>();

    /** @param call names the template */
    ProxmoxTemplateCheck(ProxmoxApi api, DriverCall call, ProxmoxObject config) {
        this.api = api;
        this.call = call;
        this.config = config;
    }

    List<String> run(String pool, boolean full) throws DriverException, InterruptedException {
        String release = api.get(call, "/version").text("release");
        if (isBefore(release, 8, 2)) {
            problems.add(ProxmoxApi.TOO_OLD);
        }
        if (!config.isSet("template")) {
            problems.add("machine " + call.machine() + " is not a template; convert it with 'qm template'");
        }
        need("/vms/" + call.machine(), "VM.Clone");
        need("/pool/" + pool, RIGHTS_ON_POOL);
        config.names().forEach(this::checkDevice);
        String cpu = options("cpu", "cputype").getOrDefault("cputype", "");
        if (cpu.startsWith("custom-") && !isBefore(release, 9, 2)) {
            needMapping("cpu/" + cpu.substring("custom-".length()));
        }
        checkRights();
        checkStorages(full);
        checkTags();
        if (api.isOutOfRange(call, ProxmoxClones.FIRST_ID) || api.isOutOfRange(call, ProxmoxClones.LAST_ID)) {
            problems.add("the datacenter's option next-id enforces a range of ids; it must include "
                    + ProxmoxClones.FIRST_ID + " to " + ProxmoxClones.LAST_ID);
        }
        return problems;
    }

    private static boolean isBefore(String release, int major, int minor) {
        Matcher parts = RELEASE.matcher(release);
        if (!parts.matches()) {
            return false;
        }
        int found = Integer.parseInt(parts.group(1));
        return found == major ? Integer.parseInt(parts.group(2)) < minor : found < major;
    }

    private void checkDevice(String key) {
        switch (key.replaceFirst("\\d+$", "#")) {
            case "ide#", "sata#", "scsi#", "virtio#", "efidisk#", "tpmstate#" -> checkDrive(key);
            case "net#" -> checkBridge(options(key, "model"));
            case "hostpci#" -> checkPassThrough(key, "pci");
            case "usb#" -> checkPassThrough(key, "usb");
            case "virtiofs#" -> needMapping("dir/" + options(key, "dirid").get("dirid"));
            case "rng#" -> {
                if (options(key, "source").containsValue("/dev/hwrng")) {
                    needMapping("hwrng");
                }
            }
            case "vmstatestorage" -> need("/storage/" + config.text(key), "Datastore.AllocateSpace");
            default -> {}
        }
    }

    private void checkDrive(String key) {
        Map<String, String> drive = options(key, "file");
        String file = drive.getOrDefault("file", "none");
        Matcher volume = VOLUME.matcher(file);
        if (CLOUD_INIT.matcher(file).matches()) {
            checkUpgrade();
        } else if (volume.matches() && !"cdrom".equals(drive.get("media"))) {
            storages.add(volume.group(1));
            need("/storage/" + volume.group(1), "Datastore.AllocateSpace", "Datastore.Audit");
        } else if (!volume.matches() && !file.equals("none")) {
            problems.add(key + " is a drive of the node, which a token cannot clone; remove it");
        }
    }

    /** The option is on unless it is set, and has no effect on user data from a snippet. */
    private void checkUpgrade() {
        if (!config.text("ciupgrade").equals("0") && !options("cicustom", "").containsKey("user")) {
            problems.add("cloud-init would upgrade all packages of each clone while it takes users; run 'qm set "
                    + call.machine() + " --ciupgrade 0'");
        }
    }

    /** The path of a VNet contains its zone, which only a token with further rights can look up. */
    private void checkBridge(Map<String, String> adapter) {
        String bridge = adapter.getOrDefault("bridge", "");
        if (bridge.matches("vmbr\\d+") && !adapter.containsKey("trunks")) {
            String vlan = adapter.containsKey("tag") ? "/" + adapter.get("tag") : "";
            need("/sdn/zones/localnetwork/" + bridge + vlan, "SDN.Use");
        }
    }

    private void checkPassThrough(String key, String kind) {
        Map<String, String> device = options(key, "host");
        if (device.containsKey("mapping")) {
            needMapping(kind + "/" + device.get("mapping"));
        } else if (!"spice".equalsIgnoreCase(device.get("host"))) {
            problems.add(key + " is a raw device, which a token cannot clone; use a resource mapping, or remove it");
        }
    }

    /** Splits a setting such as {@code 01:00,pcie=1}, in which one value may lack its name. */
    private Map<String, String> options(String key, String defaultName) {
        Map<String, String> options = new HashMap<>();
        for (String option : Splitter.on(',').omitEmptyStrings().split(config.text(key))) {
            int equals = option.indexOf('=');
            options.put(equals < 0 ? defaultName : option.substring(0, equals), option.substring(equals + 1));
        }
        return options;
    }

    private void needMapping(String name) {
        need("/mapping/" + name, "Mapping.Use");
    }

    private void need(String path, String... rights) {
        rightsByPath.computeIfAbsent(path, _ -> new TreeSet<>()).addAll(List.of(rights));
    }

    private void checkRights() throws DriverException, InterruptedException {
        for (Map.Entry<String, Set<String>> needed : rightsByPath.entrySet()) {
            String path = needed.getKey();
            Set<String> missing = new TreeSet<>(needed.getValue());
            missing.removeAll(api.get(call, "/access/permissions", Map.of("path", path))
                    .object(path)
                    .names());
            if (!missing.isEmpty()) {
                problems.add("the token or its user lacks " + String.join(", ", missing) + " on " + path);
            }
        }
    }

    /** The list has each storage once for every node. */
    private void checkStorages(boolean full) throws DriverException, InterruptedException {
        Map<String, String> types = new HashMap<>();
        for (ProxmoxObject storage : api.list(call, "/cluster/resources", Map.of("type", "storage"))) {
            types.put(storage.text("storage"), storage.text("plugintype"));
        }
        String advice = "; move the template to LVM-thin, ZFS, Ceph or a directory";
        for (String storage : storages) {
            String type = types.getOrDefault(storage, "");
            if (type.equals("iscsi") || type.equals("iscsidirect")) {
                problems.add("storage " + storage + " cannot create disks" + advice);
            } else if (type.equals("lvm") && !full) {
                problems.add("storage " + storage + " has no linked clones" + advice);
            }
        }
    }

    /** Where any tag is allowed, only those in use are listed. So only the template's own tags show a restriction. */
    private void checkTags() throws DriverException, InterruptedException {
        Set<String> tags =
                new TreeSet<>(Splitter.onPattern("[;, ]").omitEmptyStrings().splitToList(config.text("tags")));
        tags.remove(ProxmoxClones.TAG);
        tags.removeAll(api.get(call, "/cluster/options").texts("allowed-tags"));
        if (!tags.isEmpty()) {
            problems.add("clones would keep the template's tags, since the token may not change "
                    + String.join(", ", tags) + "; remove them from the template, or allow them and "
                    + ProxmoxClones.TAG + " in the datacenter's options user-tag-access and registered-tags");
        }
    }
}
