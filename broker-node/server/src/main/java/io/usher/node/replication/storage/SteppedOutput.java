package io.usher.node.replication.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Writes a file to disk in steps. The log is on the same disk, and each of its entries waits for the disk: a large file
 * that is synced only at its end would delay all of them while the disk writes it at once.
 */
final class SteppedOutput extends OutputStream {

    private static final int STEP_BYTES = 4 << 20;

    private final FileChannel channel;
    private long written;

    SteppedOutput(FileChannel channel) {
        this.channel = channel;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length);
        while (rest.hasRemaining()) {
            written += channel.write(rest);
        }
        if (written >= STEP_BYTES) {
            channel.force(false);
            written = 0;
        }
    }
}
