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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * The part of Proxmox VE's API that the driver uses, with its traps: changes are tasks that end later, a clone is
 * invisible until its task has ended, settings are inherited, and a deletion has no condition.
 */
final class ProxmoxMock implements AutoCloseable {
    static final String TOKEN = "usher@pve!broker=0b7e3f1a-5c1d-4e0f-9a52-6d1c8e2f4b77";
    static final int TEMPLATE = 9000;

    private static final Pattern MACHINE = Pattern.compile("/nodes/(\\w+)/qemu/(\\d+)(.*)");
    private static final Pattern TASK = Pattern.compile("/nodes/(\\w+)/tasks/(.+)/status");

    final Map<Integer, Machine> machines = new ConcurrentHashMap<>();
    final List<String> requests = new CopyOnWriteArrayList<>();
    final Set<String> missingRights = new HashSet<>();
    final Set<String> deadNodes = new HashSet<>();
    volatile String storageType = "lvmthin";
    volatile String result = "OK";
    volatile boolean holdsTasks;

    private final Map<String, Runnable> tasks = new LinkedHashMap<>();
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
    }

    private static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;
        final int status;

        Refused(int status, String message) {
            super(message);
            this.status = status;
        }
    }

    ProxmoxMock(SSLContext tls) throws IOException {
        add(TEMPLATE)
                .config
                .putAll(Map.of(
                        "template",
                        "1",
                        "protection",
                        "1",
                        "onboot",
                        "1",
                        "tags",
                        "gold",
                        "scsi0",
                        "local-lvm:base-9000-disk-0,size=32G",
                        "ide2",
                        "local:iso/debian.iso,media=cdrom",
                        "net0",
                        "virtio=BC:24:11:00:00:01,bridge=vmbr0"));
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
            json = "{\"data\":null,\"message\":\"" + e.getMessage() + "\\n\"}";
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
                            : Map.of("status", "stopped", "exitstatus", result));
        }
        return switch (path.replaceFirst("^/nodes/\\w+", "")) {
            case "/cluster/resources" ->
                "vm".equals(form.get("type"))
                        ? listMachines()
                        : "[" + json(Map.of("storage", "local-lvm", "plugintype", storageType)) + "]";
            case "/cluster/nextid" -> {
                require(
                        !machines.containsKey(Integer.parseInt(get(form, "vmid"))),
                        400,
                        "Parameter verification failed.");
                yield '"' + get(form, "vmid") + '"';
            }
            case "/access/permissions" -> "{\"" + form.get("path") + "\":" + rights() + "}";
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
        return switch (request) {
            case "GET /config" ->
                json(Maps.asMap(
                        Sets.union(machine.config.keySet(), Set.of("digest")),
                        key -> machine.config.getOrDefault(key, digest(machine))));
            case "PUT /config" -> configure(machine, form);
            case "GET /status/current" ->
                "{\"ha\":{\"managed\":%d},\"status\":\"%s\",\"qmpstatus\":\"%s\"}"
                        .formatted(machine.isUnderHa ? 1 : 0, isOff ? "stopped" : "running", machine.status);
            case "POST /clone" -> cloneOf(machine, id, form);
            case "POST /status/start", "POST /status/resume" -> {
                require(isOff == request.endsWith("start"), 500, "wrong state");
                yield task(machine, "qmstart", id, () -> machine.status = "running");
            }
            case "POST /status/shutdown" -> {
                require(machine.status.equals("running"), 500, "VM is paused - cannot shutdown");
                yield task(machine, "qmshutdown", id, () -> machine.status = "stopped");
            }
            case "POST /status/stop" -> task(machine, "qmstop", id, () -> machine.status = "stopped");
            case "POST /snapshot/clean/rollback" -> task(machine, "qmrollback", id, () -> machine.status = "running");
            case "DELETE " -> {
                require(isOff && !"1".equals(machine.config.get("protection")), 500, "running or protected");
                yield task(machine, "qmdestroy", id, () -> machines.remove(id));
            }
            default -> throw new Refused(501, "not implemented");
        };
    }

    private String cloneOf(Machine template, int id, Map<String, String> form) {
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

    private static String configure(Machine machine, Map<String, String> form) {
        require(digest(machine).equals(form.remove("digest")), 500, "detected modified configuration");
        require(form.getOrDefault("smbios1", "").length() <= 512, 400, "value may only be 512 characters long");
        machine.config.putAll(form);
        return "null";
    }

    private String task(Machine machine, String type, int id, Runnable effect) {
        String name = "UPID:%s:%08X:0:0:%s:%d:usher@pve!broker:".formatted(machine.node, ++taskCount, type, id);
        tasks.put(name, effect);
        return '"' + name + '"';
    }

    private String listMachines() {
        return machines.entrySet().stream()
                .filter(entry -> entry.getValue().isVisible)
                .map(entry -> "{\"type\":\"qemu\",\"vmid\":%d,\"node\":\"%s\"}"
                        .formatted(entry.getKey(), entry.getValue().listedNode))
                .collect(Collectors.joining(",", "[", "]"));
    }

    private String rights() {
        return Stream.of(
                        "VM.Allocate",
                        "VM.Audit",
                        "VM.Clone",
                        "VM.Config.HWType",
                        "VM.Config.Network",
                        "VM.Config.Options",
                        "VM.PowerMgmt",
                        "Datastore.AllocateSpace",
                        "Datastore.Audit")
                .filter(right -> !missingRights.contains(right))
                .map(right -> '"' + right + "\":1")
                .collect(Collectors.joining(",", "{", "}"));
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

    @Override
    public void close() {
        server.stop(0);
    }
}
