package io.usher.node.broker.config;

import io.usher.node.config.option.ConfigErrors;
import io.usher.node.config.option.OptionType;
import io.usher.node.config.option.OptionTypes;
import io.usher.node.config.option.RawValue;
import io.usher.node.power.DriverSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A power driver in the list of drivers: {@code {name: kvm1, libvirt: 'qemu+ssh://usher@kvm1/system'}}. */
final class DriverType implements OptionType<DriverSettings> {
    private static final String LIBVIRT = "libvirt";
    private static final String WAKE_ON_LAN = "wake-on-lan";
    private static final String SCRIPT = "script";
    private static final String SNAPSHOT = "snapshot";
    private static final List<String> KINDS = List.of(LIBVIRT, WAKE_ON_LAN, SCRIPT);
    private static final Set<String> COMMON_KEYS = Set.of("name", "timeout", "concurrency");
    private static final String EXPECTED = "a driver with a name and one of libvirt, wake-on-lan and script";

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
    private static final long DEFAULT_CONCURRENCY = 4;
    private static final OptionType<Duration> TIMEOUT =
            OptionTypes.duration(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private static final OptionType<Long> CONCURRENCY = OptionTypes.number(1, 32);
    private static final OptionType<String> URI = OptionTypes.text(
            "URI", "a libvirt URI, such as qemu:///system", text -> text.matches("[a-z][a-z0-9+]*://\\S+"));
    private static final OptionType<String> SNAPSHOT_NAME =
            OptionTypes.text("NAME", "the name of a snapshot", text -> !text.startsWith("-"));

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
        boolean isLibvirt = kind.equals(LIBVIRT);
        fields.entries().entries().forEach((name, value) -> {
            if (!COMMON_KEYS.contains(name) && !name.equals(kind) && !(isLibvirt && name.equals(SNAPSHOT))) {
                fields.complaints()
                        .add(
                                value.place(),
                                fields.key() + "." + name + ": unknown key; this driver has name, " + kind
                                        + (isLibvirt ? ", snapshot" : "") + ", timeout and concurrency");
            }
        });
    }

    private static Optional<DriverSettings.Kind> kind(Fields fields, String kind) {
        return switch (kind) {
            case LIBVIRT -> {
                String snapshot = fields.read(SNAPSHOT, SNAPSHOT_NAME).orElse("clean");
                yield fields.read(LIBVIRT, URI).map(uri -> new DriverSettings.Libvirt(uri, snapshot));
            }
            case WAKE_ON_LAN -> fields.read(WAKE_ON_LAN, OptionTypes.ADDRESS).map(DriverSettings.WakeOnLan::new);
            default -> script(fields);
        };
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
            return "libvirt: " + URI.write(libvirt.uri()) + ", snapshot: " + SNAPSHOT_NAME.write(libvirt.snapshot());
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
