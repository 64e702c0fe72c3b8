package io.usher.node.cli;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;

/** Records write errors, which {@code PrintStream} swallows. As thread-safe as the underlying stream. */
public final class StandardOutput extends FilterOutputStream {
    private volatile Optional<IOException> failure = Optional.empty();

    public StandardOutput(OutputStream beneath) {
        super(beneath);
    }

    @Override
    public void write(int letter) throws IOException {
        write(new byte[] {(byte) letter}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        try {
            out.write(bytes, from, length);
        } catch (IOException e) {
            failure = Optional.of(e);
            throw e;
        }
    }

    /** Whether something that was printed got lost. */
    public boolean isIncomplete() {
        return failure.isPresent();
    }

    /**
     * Reports a write error, unless it is a broken pipe.
     *
     * @param exit of the command
     * @return its exit code, or another one if its output was lost
     */
    public int exitAfter(int exit, PrintWriter err) {
        if (failure.isEmpty()) {
            return exit;
        }
        if (!isReaderGone(failure.get())) {
            err.println("error: the output is incomplete: " + failure.get().getMessage()
                    + "; changes that the command made remain in effect");
            err.flush();
        }
        return exit == ExitCode.DONE.code() ? ExitCode.OUTPUT_LOST.code() : exit;
    }

    /** As in 'usher session list | head -3'. The message is localized, but most locales contain "pipe". */
    private static boolean isReaderGone(IOException failure) {
        return String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).contains("pipe");
    }
}
