package io.usher.node.broker.config;

import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.OptionType;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.config.option.RawValue;
import io.usher.node.power.DriverSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A power driver in the list of drivers: {@code {name: kvm1, libvirt: 'qemu+ssh://usher@kvm1/system'}}. */
final class DriverType implements OptionType<DriverSettings> {
    private static final String LIBVIRT = "libvirt";
    private static final String WAKE_ON_LAN = "wake-on-lan";
    private static final String SCRIPT = "script";
    private static final String PROXMOX = "proxmox";
    private static final String SNAPSHOT = "snapshot";
    private static final String TOKEN_FILE = "token-file";
    private static final String CA = "ca";
    private static final String POOL = "pool";
    private static final List<String> KINDS = List.of(LIBVIRT, PROXMOX, WAKE_ON_LAN, SCRIPT);
    private static final Map<String, List<String>> FURTHER_KEYS =
            Map.of(LIBVIRT, List.of(SNAPSHOT), PROXMOX, List.of(TOKEN_FILE, CA, POOL, SNAPSHOT));
    private static final Set<String> COMMON_KEYS = Set.of("name", "timeout", "concurrency");
    private static final String EXPECTED = "a driver with a name and one of libvirt, proxmox, wake-on-lan and script";

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
    private static final long DEFAULT_CONCURRENCY = 4;
    private static final OptionType<Duration> TIMEOUT =
            OptionTypes.duration(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private static final OptionType<Long> CONCURRENCY = OptionTypes.number(1, 32);
    private static final OptionType<String> LIBVIRT_URI = OptionTypes.text(
            "URI", "a libvirt URI, such as qemu:///system", text -> text.matches("[a-z][a-z0-9+]*://\\S+"));
    private static final OptionType<String> SNAPSHOT_NAME =
            OptionTypes.text("NAME", "the name of a snapshot", text -> !text.startsWith("-"));

    private static final OptionType<URI> PROXMOX_URL = OptionTypes.uri(
            "an https URL without a path, such as https://pve1:8006",
            url -> "https".equals(url.getScheme()) && url.toString().matches("https://[^/?#@]+/?"));
    private static final OptionType<String> PROXMOX_NAME =
            OptionTypes.text("NAME", "a name of letters, digits and '_.-'", text -> text.matches("\\w[\\w.-]*"));

    /** The keys of one driver. */
    private record Fields(String key, RawValue.Entries entries, ConfigErrors complaints) {
        <T> Optional<T> read(String name, OptionType<T> type) {
            return Optional.ofNullable(entries.entries().get(name))
                    .flatMap(raw -> type.read(key + "." + name, raw, complaints));
        }
    }

    @Override
    public Optional<DriverSettings> read(String key, RawValue raw, ConfigErrors complaints) {
        if (!(raw instanceof RawValue.Entries entries)) {
            complaints.add(raw.place(), key, EXPECTED, raw.found());
            return Optional.empty();
        }
        Set<String> given = entries.entries().keySet();
        List<String> kinds = KINDS.stream().filter(given::contains).toList();
        if (kinds.size() != 1 || !given.contains("name")) {
            complaints.add(raw.place(), key, EXPECTED, "the keys " + String.join(", ", given));
            return Optional.empty();
        }
        Fields fields = new Fields(key, entries, complaints);
        refuseUnknownKeys(fields, kinds.get(0));
        Optional<String> name = fields.read("name", OptionTypes.IDENTIFIER_TEXT);
        Duration timeout = fields.read("timeout", TIMEOUT).orElse(DEFAULT_TIMEOUT);
        int concurrency =
                Math.toIntExact(fields.read("concurrency", CONCURRENCY).orElse(DEFAULT_CONCURRENCY));
        return kind(fields, kinds.get(0))
                .flatMap(kind -> name.map(valid -> new DriverSettings(valid, kind, timeout, concurrency)));
    }

    private static void refuseUnknownKeys(Fields fields, String kind) {
        List<String> own = Stream.concat(Stream.of(kind), FURTHER_KEYS.getOrDefault(kind, List.of()).stream())
                .toList();
        fields.entries().entries().forEach((name, value) -> {
            if (!COMMON_KEYS.contains(name) && !own.contains(name)) {
                fields.complaints()
                        .add(
                                value.place(),
                                fields.key() + "." + name + ": unknown key; this driver has name, "
                                        + String.join(", ", own) + ", timeout and concurrency");
            }
        });
    }

    private static Optional<DriverSettings.Kind> kind(Fields fields, String kind) {
        return switch (kind) {
            case LIBVIRT -> {
                String snapshot = fields.read(SNAPSHOT, SNAPSHOT_NAME).orElse("clean");
                yield fields.read(LIBVIRT, LIBVIRT_URI).map(uri -> new DriverSettings.Libvirt(uri, snapshot));
            }
            case PROXMOX -> proxmox(fields);
            case WAKE_ON_LAN -> fields.read(WAKE_ON_LAN, OptionTypes.ADDRESS).map(DriverSettings.WakeOnLan::new);
            default -> script(fields);
        };
    }

    private static Optional<DriverSettings.Kind> proxmox(Fields fields) {
        if (!fields.entries().entries().containsKey(TOKEN_FILE)) {
            fields.complaints()
                    .add(
                            fields.entries().place(),
                            fields.key() + "." + TOKEN_FILE,
                            "the file with the API token",
                            "none");
        }
        Optional<Path> token = fields.read(TOKEN_FILE, OptionTypes.FILE);
        Optional<Path> ca = fields.read(CA, OptionTypes.FILE);
        String pool = fields.read(POOL, PROXMOX_NAME).orElse("usher");
        String snapshot = fields.read(SNAPSHOT, PROXMOX_NAME).orElse("clean");
        return fields.read(PROXMOX, PROXMOX_URL)
                .flatMap(url -> token.map(file -> new DriverSettings.Proxmox(url, file, ca, pool, snapshot)));
    }

    private static Optional<DriverSettings.Kind> script(Fields fields) {
        Optional<List<String>> command = fields.read(SCRIPT, OptionTypes.COMMAND);
        if (command.filter(List::isEmpty).isPresent()) {
            fields.complaints().add(fields.entries().place(), fields.key() + "." + SCRIPT, "a program", "none");
            return Optional.empty();
        }
        return command.map(DriverSettings.Script::new);
    }

    @Override
    public String write(DriverSettings driver) {
        return "{name: " + driver.name() + ", " + write(driver.kind()) + ", timeout: " + TIMEOUT.write(driver.timeout())
                + ", concurrency: " + driver.concurrency() + "}";
    }

    private static String write(DriverSettings.Kind kind) {
        if (kind instanceof DriverSettings.Libvirt libvirt) {
            return "libvirt: " + LIBVIRT_URI.write(libvirt.uri()) + ", snapshot: "
                    + SNAPSHOT_NAME.write(libvirt.snapshot());
        }
        if (kind instanceof DriverSettings.Proxmox proxmox) {
            return "proxmox: " + PROXMOX_URL.write(proxmox.url()) + ", token-file: "
                    + OptionTypes.FILE.write(proxmox.tokenFile())
                    + proxmox.ca()
                            .map(file -> ", ca: " + OptionTypes.FILE.write(file))
                            .orElse("")
                    + ", pool: " + PROXMOX_NAME.write(proxmox.pool()) + ", snapshot: "
                    + PROXMOX_NAME.write(proxmox.snapshot());
        }
        return kind instanceof DriverSettings.WakeOnLan wake
                ? "wake-on-lan: " + OptionTypes.ADDRESS.write(wake.target())
                : "script: " + OptionTypes.COMMAND.write(((DriverSettings.Script) kind).command());
    }

    @Override
    public String label() {
        return "DRIVER";
    }
}
