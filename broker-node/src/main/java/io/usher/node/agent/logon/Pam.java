package io.usher.node.agent.logon;

import com.sun.jna.Callback;
import com.sun.jna.CallbackReference;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.PointerByReference;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks passwords with Linux-PAM: authentication and account management, without a session. Thread-safe. */
final class Pam implements Passwords {

    private static final Logger LOG = LoggerFactory.getLogger(Pam.class);

    private static final int SUCCESS = 0;
    private static final int CONV_ERR = 19;
    private static final int ITEM_USER = 2;
    private static final int ITEM_TTY = 3;
    private static final int ITEM_FAIL_DELAY = 10;
    private static final int PROMPT_ECHO_OFF = 1;
    private static final int PROMPT_ECHO_ON = 2;
    private static final int MOST_MESSAGES = 32;
    /** Without it, pam_unix with nullok takes any password for an account that has none. */
    private static final int DISALLOW_NULL_AUTHTOK = 1;

    /** Brokers delay refusals; here a delay would only hold a thread. */
    private static final FailDelay NO_DELAY = (status, microseconds, data) -> {};

    private final NativeLibrary libpam = NativeLibrary.getInstance("libpam.so.0");
    private final String service;

    /** PAM's conversation function. Public, since JNA calls it. */
    public interface Conversation extends Callback {
        int invoke(int count, Pointer messages, Pointer responses, Pointer data);
    }

    /** PAM's function that waits after a failure. */
    public interface FailDelay extends Callback {
        void invoke(int status, int microseconds, Pointer data);
    }

    Pam(String service) {
        this.service = service;
    }

    /** Whether a service has rules of its own. PAM would use those of "other" instead. */
    static boolean isConfigured(String service) {
        return Stream.of("/etc/pam.d", "/usr/lib/pam.d").anyMatch(folder -> Files.exists(Path.of(folder, service)));
    }

    @Override
    public Optional<String> check(String account, String password) throws IOException {
        Conversation conversation =
                (count, messages, responses, data) -> respond(count, messages, responses, account, password);
        try (Memory conv = new Memory(2L * Native.POINTER_SIZE)) {
            conv.clear();
            conv.setPointer(0, CallbackReference.getFunctionPointer(conversation));
            PointerByReference handle = new PointerByReference();
            int status = call("pam_start", NssAccounts.text(service), NssAccounts.text(account), conv, handle);
            if (status != SUCCESS) {
                throw new IOException("PAM service " + service + " did not start, error " + status);
            }
            return authenticate(handle.getValue(), account);
        } finally {
            // Native code holds the only other reference.
            Reference.reachabilityFence(conversation);
        }
    }

    private Optional<String> authenticate(Pointer handle, String account) {
        int status = CONV_ERR;
        try {
            call("pam_set_item", handle, ITEM_FAIL_DELAY, NO_DELAY);
            // As xrdp does, so that rules of pam_access and pam_time apply alike.
            call("pam_set_item", handle, ITEM_TTY, NssAccounts.text(service));
            status = call("pam_authenticate", handle, DISALLOW_NULL_AUTHTOK);
            if (status == SUCCESS) {
                status = call("pam_acct_mgmt", handle, DISALLOW_NULL_AUTHTOK);
            }
            PointerByReference user = new PointerByReference();
            if (status != SUCCESS || call("pam_get_item", handle, ITEM_USER, user) != SUCCESS) {
                String why = libpam.getFunction("pam_strerror").invokeString(new Object[] {handle, status}, false);
                LOG.info("PAM refused account={} for a portal: {}", account, why);
                return Optional.empty();
            }
            return Optional.ofNullable(user.getValue()).map(name -> name.getString(0, StandardCharsets.UTF_8.name()));
        } finally {
            call("pam_end", handle, status);
        }
    }

    private int call(String function, Object... arguments) {
        return libpam.getFunction(function).invokeInt(arguments);
    }

    /** Answers prompts as xrdp does. PAM frees the responses, each a pointer and a number. */
    private static int respond(int count, Pointer messages, Pointer responses, String account, String password) {
        if (count < 1 || count > MOST_MESSAGES) {
            return CONV_ERR;
        }
        long size = 2L * Native.POINTER_SIZE;
        Pointer all = allocate(new byte[(int) (count * size)]);
        for (int i = 0; i < count; i++) {
            int style = messages.getPointer((long) i * Native.POINTER_SIZE).getInt(0);
            if (style == PROMPT_ECHO_OFF || style == PROMPT_ECHO_ON) {
                all.setPointer(i * size, allocate(NssAccounts.text(style == PROMPT_ECHO_OFF ? password : account)));
            }
        }
        responses.setPointer(0, all);
        return SUCCESS;
    }

    private static Pointer allocate(byte[] content) {
        Pointer memory = new Pointer(Native.malloc(content.length));
        memory.write(0, content, 0, content.length);
        return memory;
    }
}
