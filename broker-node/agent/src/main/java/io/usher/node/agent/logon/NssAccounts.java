package io.usher.node.agent.logon;

import com.google.common.base.CharMatcher;
import com.google.common.base.Suppliers;
import com.sun.jna.Function;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.NativeLong;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.IntByReference;
import com.sun.jna.ptr.PointerByReference;
import io.usher.core.model.security.SiteDomain;
import io.usher.node.agent.session.MountTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The accounts of this machine as the C library knows them, so including those of sssd and winbind. Thread-safe. */
final class NssAccounts implements Accounts {

    private static final Logger LOG = LoggerFactory.getLogger(NssAccounts.class);
    private static final Path PASSWD = Path.of("/etc/passwd");
    private static final Path LOGIN_DEFS = Path.of("/etc/login.defs");
    private static final Pattern UID_MIN = Pattern.compile("^\\s*UID_MIN\\s+(\\d{1,10})\\s*$", Pattern.MULTILINE);
    private static final Pattern LOCKED_HASH = Pattern.compile("!+[^!*]");
    private static final long DEFAULT_UID_MIN = 1_000;
    private static final long NOBODY = 65_534;

    private static final int MAX_GROUPS = 1_024;
    /** A group comes with the names of all its members. */
    private static final int MAX_BYTES = 16 << 20;

    private static final int ENOENT = 2;
    private static final int ERANGE = 34;
    /** More than struct passwd, group and spwd have. All begin with two pointers, the first one to the name. */
    private static final int STRUCT_BYTES = 128;

    private final String desktopService;
    private final NativeLibrary libc = NativeLibrary.getInstance(Platform.C_LIBRARY_NAME);

    /** A host may join its domain while the agent runs. */
    private final Supplier<Optional<SiteDomain>> domain =
            Suppliers.memoizeWithExpiration(NssAccounts::readDomain, Duration.ofSeconds(10));

    private interface StructReader<T> {
        T read(Pointer struct);
    }

    /** @param desktopService the PAM service of the host's desktops */
    NssAccounts(String desktopService) {
        this.desktopService = desktopService;
    }

    /** Whether this process runs as root. */
    boolean isRoot() {
        return libc.getFunction("geteuid").invokeInt(new Object[0]) == 0;
    }

    @Override
    public Optional<SiteDomain> domain() {
        return domain.get();
    }

    private static Optional<SiteDomain> readDomain() {
        try {
            return AccountDomain.read(Path.of("/etc"));
        } catch (IOException e) {
            LOG.warn("could not find the domain of this host: {}", e.toString());
            return Optional.empty();
        }
    }

    @Override
    public Optional<Account> named(String name) throws IOException {
        long ids = 2L * Native.POINTER_SIZE;
        return lookUp(
                "getpwnam_r",
                text(name),
                passwd -> new Account(
                        name(passwd),
                        Integer.toUnsignedLong(passwd.getInt(ids)),
                        Integer.toUnsignedLong(passwd.getInt(ids + Integer.BYTES))));
    }

    @Override
    public List<String> localNames() throws IOException {
        return read(PASSWD).lines().map(line -> line.replaceFirst(":.*", "")).toList();
    }

    @Override
    public List<String> groups(Account account) throws IOException {
        int[] ids = new int[MAX_GROUPS];
        IntByReference count = new IntByReference(ids.length);
        libc.getFunction("getgrouplist")
                .invokeInt(new Object[] {text(account.name()), (int) account.gid(), ids, count});
        if (count.getValue() > ids.length) {
            // A rule that denies access to a group must not miss its members.
            throw new IOException(
                    "expected at most " + MAX_GROUPS + " groups of an account, found " + count.getValue());
        }
        Set<String> names = new LinkedHashSet<>();
        for (int i = 0; i < count.getValue(); i++) {
            lookUp("getgrgid_r", ids[i], NssAccounts::name).ifPresent(names::add);
        }
        return List.copyOf(names);
    }

    @Override
    public Optional<String> group(String name) throws IOException {
        Optional<Integer> id = lookUp("getgrnam_r", text(name), group -> group.getInt(2L * Native.POINTER_SIZE));
        return id.isEmpty() ? Optional.empty() : lookUp("getgrgid_r", id.get(), NssAccounts::name);
    }

    @Override
    public boolean isPersonal(Account account) throws IOException {
        Matcher set = UID_MIN.matcher(Files.exists(LOGIN_DEFS) ? read(LOGIN_DEFS) : "");
        long min = set.find() ? Long.parseLong(set.group(1)) : DEFAULT_UID_MIN;
        return account.uid() >= Math.max(1, min) && account.uid() != NOBODY;
    }

    @Override
    public boolean lacksHome(Account account) throws IOException {
        // In struct passwd the home folder follows the name, the hash, two ids and the full name.
        long offset = 3L * Native.POINTER_SIZE + 2L * Integer.BYTES;
        Optional<String> home = lookUp(
                "getpwnam_r",
                text(account.name()),
                passwd -> passwd.getPointer(offset).getString(0));
        // Java cannot name other folders in every locale.
        Optional<Path> missing =
                home.filter(CharMatcher.ascii()::matchesAllOf).map(Path::of).filter(Files::notExists);
        return missing.isPresent()
                && !new PamSessions(Path.of("/etc/pam.d"), desktopService).mayCreateHome(isCreatable(missing.get()));
    }

    /** NFS leaves the check of access to the server, so that it shows whether root is squashed. */
    private static boolean isCreatable(Path folder) throws IOException {
        Path parent = folder.getParent();
        // The agent's service sees /usr read-only, but xrdp does not.
        if (parent == null || parent.startsWith("/usr")) {
            return true;
        }
        if (Files.notExists(parent)) {
            return isCreatable(parent);
        }
        // Only the automounter can create folders in its own file system.
        return Files.isWritable(parent) && !new MountTable(Path.of("/")).isAutomounter(parent.toString());
    }

    /** Only root can read the shadow file. */
    @Override
    public boolean isLocked(Account account) throws IOException {
        return isRoot()
                && lookUp("getspnam_r", text(account.name()), NssAccounts::isLocked)
                        .orElse(false);
    }

    /** In struct spwd the day of expiry is the sixth number after the name and the hash. */
    private static boolean isLocked(Pointer shadow) {
        Pointer hash = shadow.getPointer(Native.POINTER_SIZE);
        long expiryDay = shadow.getNativeLong(2L * Native.POINTER_SIZE + 5L * NativeLong.SIZE)
                .longValue();
        return isLocked(hash == null ? "" : hash.getString(0), expiryDay, LocalDate.now(ZoneOffset.UTC));
    }

    /**
     * As pam_unix reads an entry. 'useradd' writes ! or !! for no password, and 'passwd --lock' puts ! before a hash.
     */
    static boolean isLocked(String hash, long expiryDay, LocalDate today) {
        return LOCKED_HASH.matcher(hash).lookingAt() || (expiryDay >= 0 && today.toEpochDay() >= expiryDay);
    }

    private <T> Optional<T> lookUp(String call, Object key, StructReader<T> reader) throws IOException {
        Function function = libc.getFunction(call);
        int error = ERANGE;
        for (int bytes = 16 << 10; error == ERANGE && bytes <= MAX_BYTES; bytes *= 4) {
            try (Memory struct = new Memory(STRUCT_BYTES);
                    Memory texts = new Memory(bytes)) {
                PointerByReference found = new PointerByReference();
                error = function.invokeInt(new Object[] {key, struct, texts, new NativeLong(bytes), found});
                if (error == 0 || error == ENOENT) {
                    return Optional.ofNullable(found.getValue()).map(reader::read);
                }
            }
        }
        throw new IOException(call + " failed with error " + error);
    }

    private static String name(Pointer struct) {
        return struct.getPointer(0).getString(0, StandardCharsets.UTF_8.name());
    }

    /** Returns a string of C. */
    static byte[] text(String text) {
        return Native.toByteArray(text, StandardCharsets.UTF_8);
    }

    /** Comments and full names may be in any encoding. */
    static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
