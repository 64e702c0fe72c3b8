package io.usher.node.power;

import com.google.common.base.Ascii;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.usher.node.tls.TrustSource;
import io.usher.node.web.MalformedJsonException;
import io.usher.node.web.MessageJson;
import io.usher.node.web.OutboundHttp;
import io.usher.node.web.OutboundHttp.Response;
import io.usher.node.web.OutboundProxy;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** The REST API of a Proxmox VE cluster. Every request ends at the deadline of its call. Thread-safe. */
public final class ProxmoxApi {
    public static final String TOO_OLD = "Usher needs Proxmox VE 8.2 or later";

    private static final String OUT_OF_RANGE = "next-id range";
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{40,}");
    private static final Pattern TOKEN = Pattern.compile("[\\p{Graph}&&[^=]]+@[\\w.-]+![\\w.-]+=[\\w-]+");
    private static final Pattern TASK = Pattern.compile("UPID:([A-Za-z0-9-]+):.*");
    private static final Pattern NODE = Pattern.compile("[A-Za-z0-9-]+");
    private static final int MAX_TOKEN_BYTES = 1_024;
    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    private static final int MAX_MESSAGE = 200;
    private static final Duration POLL = Duration.ofMillis(250);

    private final DriverSettings.Proxmox settings;

    public ProxmoxApi(DriverSettings.Proxmox settings) {
        this.settings = settings;
    }

    /** The virtual machines that the token can see. Their power states are up to ten seconds old. */
    public List<ProxmoxObject> machines(DriverCall call) throws DriverException, InterruptedException {
        return list(call, "/cluster/resources", Map.of("type", "vm")).stream()
                .filter(machine -> machine.text("type").equals("qemu"))
                .toList();
    }

    /** Returns the path of a machine. It is looked up for each call, since the machine may have migrated. */
    public Optional<String> find(DriverCall call, String id) throws DriverException, InterruptedException {
        if (!id.matches("[1-9]\\d{2,8}")) {
            throw new DriverException("Proxmox VE names a machine by its number, such as 101; found " + id);
        }
        Optional<ProxmoxObject> found = machines(call).stream()
                .filter(machine -> machine.text("vmid").equals(id))
                .findFirst();
        return found.isPresent() ? Optional.of(path(found.get())) : Optional.empty();
    }

    /** The same for a machine that must exist. */
    public String locate(DriverCall call, String id) throws DriverException, InterruptedException {
        return find(call, id)
                .orElseThrow(() -> new DriverException(
                        "machine " + id + " does not exist, or the token or its user lacks VM.Audit for it"));
    }

    /** The path of one of {@link #machines}. */
    public static String path(ProxmoxObject machine) throws DriverException {
        if (!NODE.matcher(machine.text("node")).matches()
                || !machine.text("vmid").matches("\\d+")) {
            throw unexpected("/cluster/resources");
        }
        return "/nodes/" + machine.text("node") + "/qemu/" + machine.text("vmid");
    }

    /** Whether no guest has the id, not even one that the token cannot see. The datacenter may forbid it anyway. */
    public boolean isFree(DriverCall call, String id) throws DriverException, InterruptedException {
        return refusalOfId(call, id)
                .map(reason -> reason.contains(OUT_OF_RANGE) || reason.contains("was used before"))
                .orElse(true);
    }

    /** Whether the datacenter enforces a range of ids that lacks this one. */
    public boolean isOutOfRange(DriverCall call, long id) throws DriverException, InterruptedException {
        return refusalOfId(call, Long.toString(id)).orElse("").contains(OUT_OF_RANGE);
    }

    private Optional<String> refusalOfId(DriverCall call, String id) throws DriverException, InterruptedException {
        String path = "/cluster/nextid";
        Response response = send(call, "GET", path, Map.of("vmid", id));
        if (response.status() == 400) {
            return Optional.of(failure(response).object("errors").text("vmid"));
        }
        if (!new ProxmoxObject(body(path, response)).text("data").equals(id)) {
            throw unexpected(path);
        }
        return Optional.empty();
    }

    public ProxmoxObject get(DriverCall call, String path) throws DriverException, InterruptedException {
        return get(call, path, Map.of());
    }

    public ProxmoxObject get(DriverCall call, String path, Map<String, String> query)
            throws DriverException, InterruptedException {
        Value data = request(call, "GET", path, query);
        if (!data.hasStructValue()) {
            throw unexpected(path);
        }
        return new ProxmoxObject(data.getStructValue());
    }

    public List<ProxmoxObject> list(DriverCall call, String path, Map<String, String> query)
            throws DriverException, InterruptedException {
        Value data = request(call, "GET", path, query);
        if (!data.hasListValue()) {
            throw unexpected(path);
        }
        return data.getListValue().getValuesList().stream()
                .map(item -> new ProxmoxObject(item.getStructValue()))
                .toList();
    }

    /** Sends a request and returns its data. Where that is a task, success means only that the task has begun. */
    public Value request(DriverCall call, String method, String path, Map<String, String> parameters)
            throws DriverException, InterruptedException {
        return body(path, send(call, method, path, parameters)).getFieldsOrDefault("data", Value.getDefaultInstance());
    }

    /** Begins a task, and returns when it has succeeded. */
    public void runTask(DriverCall call, String method, String path, Map<String, String> parameters)
            throws DriverException, InterruptedException {
        Matcher task = TASK.matcher(request(call, method, path, parameters).getStringValue());
        if (!task.matches()) {
            throw unexpected(path);
        }
        String statusPath = "/nodes/" + task.group(1) + "/tasks/" + encode(task.group()) + "/status";
        ProxmoxObject status = get(call, statusPath);
        while (status.text("status").equals("running")) {
            Thread.sleep(POLL.toMillis());
            status = get(call, statusPath);
        }
        String result = status.text("exitstatus");
        if (!result.equals("OK") && !result.startsWith("WARNINGS:")) {
            throw new DriverException("the task for " + path + " failed: " + printable(result));
        }
    }

    /** A body on DELETE is refused, so only POST and PUT have one. */
    private Response send(DriverCall call, String method, String path, Map<String, String> parameters)
            throws DriverException, InterruptedException {
        String form = new TreeMap<>(parameters)
                .entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + encode(entry.getValue()))
                        .collect(Collectors.joining("&"));
        boolean hasBody = method.equals("POST") || method.equals("PUT");
        HttpRequest head = HttpRequest.newBuilder(
                        settings.url().resolve("/api2/json" + path + (hasBody || form.isEmpty() ? "" : "?" + form)))
                .header("Authorization", "PVEAPIToken=" + token())
                .header("Content-Type", "application/x-www-form-urlencoded")
                .build();
        try {
            Optional<SSLContext> tls =
                    Optional.of(TrustSource.context(settings.ca().map(TrustSource.InFile::new)));
            return new OutboundHttp(tls, call.remaining(), MAX_RESPONSE_BYTES, OutboundProxy.DIRECT)
                    .send(method, head, Optional.of(form).filter(text -> hasBody));
        } catch (HttpTimeoutException e) {
            throw DriverException.timedOut();
        } catch (SSLException e) {
            throw new DriverException("cannot verify " + settings.url()
                    + "; check the driver's ca and the name in its URL: " + printable(String.valueOf(e.getMessage())));
        } catch (IOException e) {
            throw new DriverException(
                    "cannot reach " + settings.url() + ": " + printable(String.valueOf(e.getMessage())));
        }
    }

    private String token() throws DriverException {
        String text;
        try (InputStream in = Files.newInputStream(settings.tokenFile())) {
            text = new String(in.readNBytes(MAX_TOKEN_BYTES), StandardCharsets.UTF_8)
                    .replace("\uFEFF", "")
                    .strip();
        } catch (IOException e) {
            throw new DriverException("cannot read " + settings.tokenFile() + "; the broker's user must be able to");
        }
        if (!TOKEN.matcher(text).matches()) {
            throw new DriverException(settings.tokenFile() + " must hold one line USER@REALM!TOKEN=SECRET");
        }
        return text;
    }

    private static Struct body(String path, Response response) throws DriverException {
        if (response.status() == 200) {
            return parse(response).orElseThrow(() -> unexpected(path));
        }
        String reason = response.status() == 401 ? "the API token was refused" : reason(failure(response));
        throw new DriverException("Proxmox VE answered " + path + " with status " + response.status()
                + (reason.isEmpty() ? "" : ": " + reason));
    }

    /** The message of a 400 is always the same. The reason for a parameter may quote its value, such as a seed. */
    private static String reason(ProxmoxObject failure) {
        ProxmoxObject errors = failure.object("errors");
        String parameters = errors.names().stream()
                .map(name -> name + ": " + errors.text(name).strip())
                .collect(Collectors.joining("; "));
        if (parameters.isEmpty()) {
            return printable(failure.text("message"));
        }
        return printable(BASE64.matcher(parameters).replaceAll("..."))
                + (errors.text("overrule-shutdown").contains("not defined") ? "; " + TOO_OLD : "");
    }

    private static ProxmoxObject failure(Response response) {
        return new ProxmoxObject(parse(response).orElse(Struct.getDefaultInstance()));
    }

    private static Optional<Struct> parse(Response response) {
        try {
            return Optional.of((Struct)
                    MessageJson.read(response.body().getBytes(StandardCharsets.UTF_8), Struct.getDefaultInstance()));
        } catch (MalformedJsonException e) {
            return Optional.empty();
        }
    }

    private static DriverException unexpected(String path) {
        return new DriverException("the answer to " + path + " is not that of Proxmox VE");
    }

    private static String printable(String text) {
        return Ascii.truncate(text.replaceAll("\\P{Print}+", " ").strip(), MAX_MESSAGE, "...");
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
