package io.usher.node.rdp.server;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * What the RDP server asks of the agent for a client. It gets a {@link LogonAnswer}. After that, each byte that it
 * sends means input from the user, and the client stays for as long as both keep their connection open.
 *
 * @param token what the agent's listener has put into the client's first packet
 * @param keyboardLayout its identifier in Windows
 */
public record LogonRequest(String token, String user, String password, int keyboardLayout) {

    public static LogonRequest read(DataInput in) throws IOException {
        return new LogonRequest(in.readUTF(), in.readUTF(), in.readUTF(), in.readInt());
    }

    public void write(DataOutput out) throws IOException {
        out.writeUTF(token);
        out.writeUTF(user);
        out.writeUTF(password);
        out.writeInt(keyboardLayout);
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return "LogonRequest";
    }
}
