package io.usher.node.power.clone;

import io.usher.core.model.power.Presence;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.DriverSettings;
import io.usher.node.power.ProxmoxApi;
import io.usher.node.power.ProxmoxDriver;
import io.usher.node.power.ProxmoxObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Clones the templates of Proxmox VE, on the node of the template. The mark is in a machine's description. */
final class ProxmoxClones implements CloneDriver {
    /** Seven digits: above the ids that people choose, and short enough for the names of network interfaces. */
    static final long FIRST_ID = 1_000_000;

    static final long LAST_ID = 9_999_999;
    static final String TAG = "usher";

    private static final Logger LOG = LoggerFactory.getLogger(ProxmoxClones.class);
    private static final long IDS = LAST_ID - FIRST_ID + 1;
    private static final String CONFIG = "/config";
    private static final Pattern MARK = Pattern.compile("\\busher(:[a-z0-9.-]+){3}");
    private static final Pattern MAC = Pattern.compile("\\p{XDigit}{2}(:\\p{XDigit}{2}){5}");

    private final ProxmoxApi api;
    private final ProxmoxDriver power;
    private final String pool;

    ProxmoxClones(DriverSettings.Proxmox settings) {
        api = new ProxmoxApi(settings);
        power = new ProxmoxDriver(api, settings.snapshot());
        pool = settings.pool();
    }

    @Override
    public String machineId(Mark mark) {
        return Long.toString(FIRST_ID + Long.parseLong(mark.uuid().substring(0, 8), 16) % IDS);
    }

    /** While it is being cloned, a machine is not yet in the pool, and so the token cannot see it. */
    @Override
    public Presence inspect(DriverCall call, Mark mark) throws DriverException, InterruptedException {
        Optional<String> machine = api.find(call, call.machine());
        if (machine.isEmpty()) {
            return api.isFree(call, call.machine()) ? Presence.ABSENT : Presence.BUSY;
        }
        ProxmoxObject config = api.get(call, machine.get() + CONFIG);
        // A machine can be started while it is hibernated or backed up, and neither changes its mark.
        boolean isSettled = Set.of("", "suspended", "backup").contains(config.text("lock"));
        return isSettled ? mark.judge(markOf(config)) : Presence.BUSY;
    }

    @Override
    public boolean create(DriverCall call, CloneOrder order) throws DriverException, InterruptedException {
        Mark mark = order.mark();
        if (api.find(call, call.machine()).isEmpty()) {
            Map<String, String> parameters = Map.of(
                    "newid", call.machine(),
                    "name", mark.host(),
                    "pool", pool,
                    "description", mark.text(),
                    "full", order.full() ? "1" : "0");
            api.runTask(call, "POST", api.locate(call, order.template()) + "/clone", parameters);
        }
        Optional<String> machine = api.find(call, call.machine());
        if (machine.isEmpty()) {
            return false;
        }
        ProxmoxObject config = requireMark(call, machine.get(), mark);
        if (!isConfigured(config, mark)) {
            ProxmoxDriver.requireNoBackup(config);
            api.request(call, "PUT", machine.get() + CONFIG, changes(config, order));
            tag(call, machine.get(), mark);
        }
        return true;
    }

    /** Replaces the template's tags. The datacenter may forbid that, and the clone works without it. */
    private void tag(DriverCall call, String machine, Mark mark) throws DriverException, InterruptedException {
        String digest = requireMark(call, machine, mark).text("digest");
        try {
            api.request(call, "PUT", machine + CONFIG, Map.of("digest", digest, "tags", TAG));
        } catch (DriverException e) {
            LOG.warn(
                    "machine {} of host {} did not get the tag {}: {}",
                    call.machine(),
                    call.host(),
                    TAG,
                    e.getMessage());
        }
    }

    /** A clone inherits the template's protection and start at boot. The digest refuses any other machine. */
    private static Map<String, String> changes(ProxmoxObject config, CloneOrder order) {
        String serial = Base64.getEncoder().encodeToString(order.seed().getBytes(StandardCharsets.UTF_8));
        Map<String, String> changes = new TreeMap<>(Map.of("protection", "0", "onboot", "0"));
        changes.put("digest", config.text("digest"));
        changes.put("smbios1", "uuid=" + order.mark().uuid() + ",base64=1,serial=" + serial);
        for (String key : config.names()) {
            if (key.matches("net\\d{1,2}")) {
                String mac = order.mark().mac(Integer.parseInt(key.substring("net".length())));
                changes.put(key, MAC.matcher(config.text(key)).replaceFirst(mac));
            }
        }
        return changes;
    }

    private static boolean isConfigured(ProxmoxObject config, Mark mark) {
        return config.text("smbios1").contains(mark.uuid());
    }

    /** The request has no condition, so the mark is read again right before it. */
    @Override
    public void delete(DriverCall call, Mark mark) throws DriverException, InterruptedException {
        String machine = api.locate(call, call.machine());
        ProxmoxObject config = requireMark(call, machine, mark);
        if (config.isSet("template") || (config.isSet("protection") && isConfigured(config, mark))) {
            throw new DriverException("the machine was protected, or turned into a template");
        }
        ProxmoxDriver.requireNoBackup(config);
        if (config.isSet("protection")) {
            api.request(call, "PUT", machine + CONFIG, Map.of("digest", config.text("digest"), "protection", "0"));
        }
        power.switchOff(call, machine);
        requireMark(call, machine, mark);
        api.runTask(call, "DELETE", machine, Map.of("purge", "1"));
    }

    private ProxmoxObject requireMark(DriverCall call, String machine, Mark mark)
            throws DriverException, InterruptedException {
        ProxmoxObject config = api.get(call, machine + CONFIG);
        if (mark.judge(markOf(config)) != Presence.OURS) {
            throw new DriverException("another machine has the id " + call.machine());
        }
        return config;
    }

    /** An administrator may have added notes. */
    private static String markOf(ProxmoxObject config) {
        Matcher mark = MARK.matcher(config.text("description"));
        return mark.find() ? mark.group() : "";
    }

    @Override
    public Map<String, String> list(DriverCall call, Set<String> known) throws DriverException, InterruptedException {
        Map<String, String> marks = new TreeMap<>();
        for (ProxmoxObject machine : api.machines(call)) {
            String id = machine.text("vmid");
            if (id.matches("\\d{7}") && !known.contains(id)) {
                marks.put(id, markOf(api.get(call, ProxmoxApi.path(machine) + CONFIG)));
            }
        }
        return marks;
    }

    @Override
    public List<String> check(DriverCall call, boolean full) throws DriverException, InterruptedException {
        ProxmoxObject config = api.get(call, api.locate(call, call.machine()) + CONFIG);
        return new ProxmoxTemplateCheck(api, call, config).run(pool, full);
    }
}
