package io.usher.node.command;

import java.io.IOException;
import java.io.OutputStream;

/** Takes nothing, and says why. */
final class LostOutput extends OutputStream {
    private final String reason;

    LostOutput(String reason) {
        this.reason = reason;
    }

    @Override
    public void write(int letter) throws IOException {
        throw new IOException(reason);
    }
}
