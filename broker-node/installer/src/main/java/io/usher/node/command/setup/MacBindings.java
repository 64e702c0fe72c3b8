package io.usher.node.command.setup;

import io.usher.node.cli.CommandFailedException;
import io.usher.node.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Frees a template's network settings from its MAC addresses, since a clone has others. cloud-init's files are
 * rewritten, because it writes them only for what it takes for a new machine. Other files are the administrator's.
 */
public record MacBindings(Path root) implements SetupStep {
    private static final List<String> FOLDERS = List.of(
            "etc/cloud/cloud.cfg.d",
            "etc/netplan",
            "etc/network",
            "etc/NetworkManager/system-connections",
            "etc/sysconfig/network-scripts",
            "etc/systemd/network",
            "etc/udev/rules.d");

    /** What the kernel, udev and nspawn call an adapter. A clone's adapter would not get any other name. */
    private static final Pattern DEFAULT_NAME = Pattern.compile("eth\\d+|en[^x]\\w*|host0|mv-[\\w.-]+");

    private record Adapter(String name, String address) {
        boolean isIn(String settings) {
            Pattern outsideComment = Pattern.compile("(?im)^(?![ \\t]*;)[^#\\n]*" + address.replace(":", "[:-]"));
            return outsideComment.matcher(settings).find();
        }
    }

    /** @param unbound the text, as far as it can be rewritten */
    private record BoundFile(Path path, String unbound, List<Adapter> remaining) {}

    @Override
    public String what() {
        return "let cloud-init's network settings match a clone, which has another MAC address";
    }

    @Override
    public List<String> details() {
        return find().stream().map(file -> file.path().toString()).toList();
    }

    @Override
    public void check() {
        List<String> problems = new ArrayList<>();
        for (BoundFile file : find()) {
            file.remaining()
                    .forEach(adapter -> problems.add(
                            file.path() + " has the MAC address of " + adapter.name() + ", " + adapter.address()));
        }
        if (!problems.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.CONFLICT,
                    "cannot seal this machine",
                    String.join(", and ", problems),
                    "a clone has another address, so remove it there, and match the adapter by its name");
        }
    }

    @Override
    public boolean isDone() {
        return find().isEmpty();
    }

    @Override
    public void run() {
        find().forEach(file -> SystemFiles.write(file.path(), file.unbound(), file.path()));
    }

    private List<BoundFile> find() {
        List<Adapter> adapters = adapters();
        List<BoundFile> found = new ArrayList<>();
        for (Path file : FOLDERS.stream().flatMap(this::files).toList()) {
            String text = SystemFiles.read(file);
            List<Adapter> bound = adaptersIn(text, adapters);
            for (Adapter adapter : bound) {
                if (DEFAULT_NAME.matcher(adapter.name()).matches()) {
                    text = unbind(file.getFileName().toString(), text, adapter, adapters.size() == 1);
                }
            }
            if (!bound.isEmpty()) {
                found.add(new BoundFile(file, text, adaptersIn(text, bound)));
            }
        }
        return found;
    }

    private static List<Adapter> adaptersIn(String text, List<Adapter> adapters) {
        return adapters.stream().filter(adapter -> adapter.isIn(text)).toList();
    }

    /** Knows the forms that cloud-init writes, and leaves all else as it is. */
    private static String unbind(String file, String text, Adapter adapter, boolean isOnlyAdapter) {
        String address = "(?i:" + adapter.address() + ")";
        String name = Matcher.quoteReplacement(adapter.name());
        if (file.equals("50-cloud-init.yaml")) {
            // Outside 'match', the key sets the address.
            return text.replaceAll(
                    "(?m)^(( +)match:\\n(?:\\2 +driver: .*\\n)?\\2 +)macaddress: [\"']?" + address
                            + "[\"']?$(?!\\n\\2 +name:)",
                    "$1name: " + name);
        }
        if (file.matches("10-cloud-init-.*\\.network")) {
            return text.replaceAll("(?m)^(\\[Match]\\n(?:\\w.*\\n)*)MACAddress=" + address + "\\n(?=Name=)", "$1");
        }
        if (file.matches("cloud-init-.*\\.nmconnection")) {
            String unbound = text.replaceAll("(?m)^mac-address=" + address + "\\n", "");
            return isOnlyAdapter || unbound.contains("\ninterface-name=")
                    ? unbound
                    : unbound.replaceFirst("(?m)^\\[connection]\\n", "$0interface-name=" + name + "\n");
        }
        if (file.startsWith("ifcfg-") && text.startsWith("# Created by cloud-init")) {
            return text.replaceAll("(?m)^HWADDR=" + address + "\\n", "");
        }
        if (file.matches("70-persistent-net\\.rules|85-persistent-net-cloud-init\\.rules")) {
            return text.replaceAll("ATTR\\{address}==\"" + address + "\"", "KERNEL==\"" + name + "\"");
        }
        return text;
    }

    /** Without bridges, bonds and VLANs, which have a DEVTYPE, and borrow an adapter's address or make one up. */
    private List<Adapter> adapters() {
        Path folder = root.resolve("sys/class/net");
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> devices = Files.list(folder)) {
            return devices.filter(Files::isDirectory)
                    .filter(device ->
                            !SystemFiles.read(device.resolve("uevent")).contains("DEVTYPE="))
                    .sorted()
                    .map(device -> new Adapter(
                            device.getFileName().toString(),
                            SystemFiles.read(device.resolve("address")).strip()))
                    .filter(adapter -> adapter.address().matches("(?![0:]*$)\\p{XDigit}{2}(:\\p{XDigit}{2}){5}"))
                    .toList();
        } catch (IOException e) {
            throw WrittenConfiguration.failed(folder, e);
        }
    }

    private Stream<Path> files(String name) {
        Path folder = root.resolve(name);
        // A dry run needs no root.
        if (!Files.isDirectory(folder) || !Files.isReadable(folder)) {
            return Stream.empty();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).filter(Files::isReadable).sorted().toList().stream();
        } catch (IOException e) {
            throw WrittenConfiguration.failed(folder, e);
        }
    }
}
