package io.usher.node.rdp.server;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.file.Path;

/** The agent's answer to a {@link LogonRequest}. */
public sealed interface LogonAnswer {

    /**
     * The user's gnome-remote-desktop waits for this one connection.
     *
     * @param folder has its socket, and that of the session helper
     * @param secret its password
     */
    record Screen(Path folder, String secret) implements LogonAnswer {
        /** Without the secret. */
        @Override
        public String toString() {
            return "Screen[" + folder + "]";
        }
    }

    /** Why a client gets no desktop, as far as RDP can say. */
    enum Refusal implements LogonAnswer {
        /** The name or the password is wrong. */
        DENIED(0x9),
        /** There is no logon window in which the user could type it. */
        NO_PASSWORD(0xa),
        NO_DESKTOP(0x7),
        NO_GRAPHICS_PIPELINE(0x10ea);

        private final int errorInfo;

        Refusal(int errorInfo) {
            this.errorInfo = errorInfo;
        }

        /** The code of 2.2.5.1.1. */
        int errorInfo() {
            return errorInfo;
        }
    }

    static LogonAnswer read(DataInput in) throws IOException {
        return in.readBoolean() ? new Screen(Path.of(in.readUTF()), in.readUTF()) : Refusal.valueOf(in.readUTF());
    }

    default void write(DataOutput out) throws IOException {
        out.writeBoolean(this instanceof Screen);
        switch (this) {
            case Screen(Path folder, String secret) -> {
                out.writeUTF(folder.toString());
                out.writeUTF(secret);
            }
            case Refusal refusal -> out.writeUTF(refusal.name());
        }
    }
}
