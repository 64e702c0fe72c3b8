package io.usher.node.power.clone;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/**
 * The part of Proxmox VE's API that the driver uses, with its traps: changes are tasks that end later, a clone is
 * invisible until its task has ended, settings are inherited, a deletion has no condition, and a backup makes a stopped
 * machine look as if it ran.
 */
final class ProxmoxMock implements AutoCloseable {
    static final String TOKEN = "usher@pve!broker=0b7e3f1a-5c1d-4e0f-9a52-6d1c8e2f4b77";
    static final int TEMPLATE = 9000;

    private static final Pattern MACHINE = Pattern.compile("/nodes/(\\w+)/qemu/(\\d+)(.*)");
    private static final Pattern TASK = Pattern.compile("/nodes/(\\w+)/tasks/(.+)/status");

    final Map<Integer, Machine> machines = new ConcurrentHashMap<>();
    final List<String> requests = new CopyOnWriteArrayList<>();
    final ProxmoxRights rights = new ProxmoxRights();
    final Set<String> deadNodes = new HashSet<>();
    volatile String storageType = "lvmthin";
    volatile String release = "9.2";
    volatile Predicate<String> allowsTag = tag -> true;

    /** Why the datacenter's settings refuse an id that no guest has; empty if they do not. */
    volatile String idRefusal = "";

    volatile String result = "OK";
    volatile boolean holdsTasks;

    private final Map<String, Runnable> tasks = new LinkedHashMap<>();
    private final Map<String, String> failures = new TreeMap<>();
    private final HttpsServer server;
    private int taskCount;

    static final class Machine {
        final Map<String, String> config = new TreeMap<>();
        volatile String node = "pve1";

        /** The cluster's list is up to ten seconds old. */
        volatile String listedNode = "pve1";

        volatile String status = "stopped";
        volatile boolean isVisible = true;
        volatile boolean isUnderHa;
        volatile boolean isInPool = true;

        void beginBackup() {
            config.put("lock", "backup");
            status = status.equals("stopped") ? "prelaunch" : status;
        }

        void endBackup() {
            config.remove("lock");
            status = status.equals("prelaunch") ? "stopped" : status;
        }
    }

    private static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;
        final int status;
        final String errors;

        Refused(int status, String message) {
            super(message);
            this.status = status;
            errors = "";
        }

        Refused(String parameter, String reason) {
            super("Parameter verification failed.");
            status = 400;
            errors = ",\"errors\":" + json(Map.of(parameter, reason + "\\n"));
        }
    }

    ProxmoxMock(SSLContext tls) throws IOException {
        Machine template = add(TEMPLATE);
        template.isInPool = false;
        template.config.putAll(Map.of("template", "1", "protection", "1", "onboot", "1", "tags", "gold"));
        template.config.put("scsi0", "local-lvm:base-9000-disk-0,size=32G");
        template.config.put("ide2", "local:iso/debian.iso,media=cdrom");
        template.config.put("net0", "virtio=BC:24:11:00:00:01,bridge=vmbr0");
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/api2/json", this::serve);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    Machine add(int id) {
        Machine machine = new Machine();
        machines.put(id, machine);
        return machine;
    }

    synchronized void finishTasks() {
        tasks.values().forEach(Runnable::run);
        tasks.clear();
    }

    private synchronized void serve(HttpExchange exchange) throws IOException {
        String method = exchange.getRequestMethod();
        String path = exchange.getRequestURI().getPath().substring("/api2/json".length());
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String form = body + Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
        requests.add(method + " " + path + (form.isEmpty() ? "" : "?" + form));
        int status = 200;
        String json;
        try {
            require(("PVEAPIToken=" + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization")), 401, "");
            require(!exchange.getRequestHeaders().containsKey("Transfer-Encoding"), 501, "chunked");
            require(body.isEmpty() || !method.equals("DELETE"), 501, "unexpected content");
            json = "{\"data\":" + answer(method, path, parse(form)) + "}";
        } catch (Refused e) {
            status = e.status;
            json = "{\"data\":null,\"message\":\"" + e.getMessage() + "\\n\"" + e.errors + "}";
        }
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private String answer(String method, String path, Map<String, String> form) {
        Matcher machine = MACHINE.matcher(path);
        Matcher task = TASK.matcher(path);
        if (machine.matches()) {
            int id = Integer.parseInt(machine.group(2));
            return ofMachine(method + " " + machine.group(3), id, find(machine.group(1), id), form);
        }
        if (task.matches()) {
            require(task.group(2).startsWith("UPID:" + task.group(1) + ":"), 400, "no such task");
            if (!holdsTasks) {
                finishTasks();
            }
            return json(
                    tasks.containsKey(task.group(2))
                            ? Map.of("status", "running")
                            : Map.of("status", "stopped", "exitstatus", failures.getOrDefault(task.group(2), result)));
        }
        return switch (path.replaceFirst("^/nodes/\\w+", "")) {
            case "/version" -> json(Map.of("release", release));
            case "/cluster/resources" -> "vm".equals(form.get("type")) ? listMachines() : listStorages();
            case "/cluster/options" -> "{\"allowed-tags\":" + allowedTags() + "}";
            case "/cluster/nextid" -> {
                verify(!machines.containsKey(Integer.parseInt(get(form, "vmid"))), "vmid", "VM already exists");
                verify(idRefusal.isEmpty(), "vmid", idRefusal);
                yield '"' + get(form, "vmid") + '"';
            }
            case "/access/permissions" ->
                "{\"" + form.get("path") + "\":" + json(Maps.asMap(rights.on(get(form, "path")), right -> "1")) + "}";
            case "/tasks" ->
                tasks.keySet().stream().anyMatch(id -> id.contains(":qmshutdown:" + form.get("vmid") + ":"))
                        ? "[{}]"
                        : "[]";
            default -> throw new Refused(501, "not implemented");
        };
    }

    private Machine find(String node, int id) {
        require(!deadNodes.contains(node), 595, "No route to host");
        Machine machine = machines.get(id);
        if (machine == null || !machine.node.equals(node)) {
            throw new Refused(500, "Configuration file does not exist");
        }
        require(machine.isVisible, 403, "Permission check failed");
        return machine;
    }

    private String ofMachine(String request, int id, Machine machine, Map<String, String> form) {
        boolean isOff = machine.status.equals("stopped");
        privileges(request, form).forEach(privilege -> requireRight(path(id, machine), privilege));
        return switch (request) {
            case "GET /config" ->
                json(Maps.asMap(
                        Sets.union(machine.config.keySet(), Set.of("digest")),
                        key -> machine.config.getOrDefault(key, digest(machine))));
            case "PUT /config" -> configure(machine, form);
            case "GET /status/current" ->
                "{\"ha\":{\"managed\":%d},\"status\":\"%s\",\"qmpstatus\":\"%s\",\"lock\":\"%s\"}"
                        .formatted(
                                machine.isUnderHa ? 1 : 0,
                                isOff ? "stopped" : "running",
                                machine.status,
                                machine.config.getOrDefault("lock", ""));
            case "POST /clone" -> cloneOf(machine, id, form);
            case "POST /status/start", "POST /status/resume" -> {
                require(isOff == request.endsWith("start") || machine.config.containsKey("lock"), 500, "wrong state");
                yield task(machine, "qmstart", id, () -> machine.status = "running");
            }
            case "POST /status/shutdown" -> {
                require(machine.status.equals("running"), 500, "VM is paused - cannot shutdown");
                yield task(machine, "qmshutdown", id, () -> machine.status = "stopped");
            }
            case "POST /status/stop" -> {
                boolean isKnown = !release.equals("8.1") || !form.containsKey("overrule-shutdown");
                verify(isKnown, "overrule-shutdown", "property is not defined in schema");
                yield task(machine, "qmstop", id, () -> machine.status = "stopped");
            }
            case "POST /snapshot/clean/rollback" -> task(machine, "qmrollback", id, () -> machine.status = "running");
            case "DELETE " -> {
                require(isOff && !"1".equals(machine.config.get("protection")), 500, "running or protected");
                yield task(machine, "qmdestroy", id, () -> machines.remove(id));
            }
            default -> throw new Refused(501, "not implemented");
        };
    }

    private static List<String> privileges(String request, Map<String, String> form) {
        return switch (request) {
            case "GET /config", "GET /status/current" -> List.of("VM.Audit");
            case "PUT /config" ->
                form.keySet().stream()
                        .filter(key -> !key.equals("digest"))
                        .map(key -> key.equals("smbios1") ? "HWType" : key.startsWith("net") ? "Network" : "Options")
                        .map(kind -> "VM.Config." + kind)
                        .toList();
            case "POST /clone" -> List.of("VM.Clone");
            case "POST /snapshot/clean/rollback" -> List.of("VM.Snapshot.Rollback");
            case "DELETE " -> List.of("VM.Allocate");
            default -> List.of("VM.PowerMgmt");
        };
    }

    private static String path(int id, Machine machine) {
        return machine.isInPool ? "/pool/usher" : "/vms/" + id;
    }

    private void requireRight(String path, String privilege) {
        require(rights.use(path, privilege), 403, "Permission check failed (" + path + ", " + privilege + ")");
    }

    private String cloneOf(Machine template, int id, Map<String, String> form) {
        requireRight("/pool/" + form.get("pool"), "VM.Allocate");
        requireRight("/storage/local-lvm", "Datastore.AllocateSpace");
        requireRight("/sdn/zones/localnetwork/vmbr0", "SDN.Use");
        String device = template.config.get("hostpci0");
        if (device != null) {
            require(device.startsWith("mapping="), 500, "only root can set 'hostpci0'");
            requireRight("/mapping/pci/" + device.substring("mapping=".length()), "Mapping.Use");
        }
        require(idRefusal.isEmpty(), 500, idRefusal);
        int newId = Integer.parseInt(get(form, "newid"));
        require(!machines.containsKey(newId), 500, "config file already exists");
        Machine clone = add(newId);
        clone.isVisible = false;
        return task(template, "qmclone", id, () -> {
            clone.config.putAll(template.config);
            clone.config.remove("template");
            clone.config.put("description", get(form, "description") + "\\n");
            clone.isVisible = "usher".equals(form.get("pool"));
        });
    }

    private String configure(Machine machine, Map<String, String> form) {
        require(digest(machine).equals(form.remove("digest")), 500, "detected modified configuration");
        require(!machine.config.containsKey("lock"), 500, "VM is locked");
        verify(form.getOrDefault("smbios1", "").length() <= 512, "smbios1", "too long: " + form.get("smbios1"));
        if (form.containsKey("tags")) {
            String old = machine.config.getOrDefault("tags", "usher");
            require(allowsTag.test(old) && allowsTag.test(get(form, "tags")), 403, "Permission check failed");
        }
        machine.config.putAll(form);
        return "null";
    }

    private String task(Machine machine, String type, int id, Runnable effect) {
        String name = "UPID:%s:%08X:0:0:%s:%d:usher@pve!broker:".formatted(machine.node, ++taskCount, type, id);
        // The request succeeds, and its task fails. Only a start gets past a backup, once that has launched QEMU.
        if (machine.config.containsKey("lock") && (!type.equals("qmstart") || machine.status.equals("stopped"))) {
            failures.put(name, "VM is locked (backup)");
        } else {
            tasks.put(name, effect);
        }
        return '"' + name + '"';
    }

    private String listMachines() {
        return machines.entrySet().stream()
                .filter(entry -> entry.getValue().isVisible)
                .filter(entry -> rights.use(path(entry.getKey(), entry.getValue()), "VM.Audit"))
                .map(entry -> "{\"type\":\"qemu\",\"vmid\":%d,\"node\":\"%s\"}"
                        .formatted(entry.getKey(), entry.getValue().listedNode))
                .collect(Collectors.joining(",", "[", "]"));
    }

    private String listStorages() {
        return rights.use("/storage/local-lvm", "Datastore.Audit")
                ? "[" + json(Map.of("storage", "local-lvm", "plugintype", storageType)) + "]"
                : "[]";
    }

    /** Even if all tags are allowed, only those in use are listed. */
    private String allowedTags() {
        return machines.values().stream()
                .flatMap(machine -> Splitter.on(';').splitToStream(machine.config.getOrDefault("tags", "")))
                .filter(tag -> !tag.isEmpty() && allowsTag.test(tag))
                .map(tag -> '"' + tag + '"')
                .collect(Collectors.joining(",", "[", "]"));
    }

    private static String digest(Machine machine) {
        return Integer.toHexString(machine.config.hashCode());
    }

    private static String get(Map<String, String> form, String key) {
        return Objects.requireNonNull(form.get(key), key);
    }

    private static Map<String, String> parse(String form) {
        return new TreeMap<>(Maps.transformValues(
                Splitter.on('&').omitEmptyStrings().withKeyValueSeparator('=').split(form),
                value -> URLDecoder.decode(value, StandardCharsets.UTF_8)));
    }

    private static String json(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> '"' + field.getKey() + "\":\"" + field.getValue() + '"')
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static void require(boolean condition, int status, String message) {
        if (!condition) {
            throw new Refused(status, message);
        }
    }

    private static void verify(boolean condition, String parameter, String reason) {
        if (!condition) {
            throw new Refused(parameter, reason);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
