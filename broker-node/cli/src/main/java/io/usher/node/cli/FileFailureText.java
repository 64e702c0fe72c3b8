package io.usher.node.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Why a file could not be used, in words. */
public final class FileFailureText {
    private FileFailureText() {}

    /** Only the type of the exception says what the operating system refused: its message is just the file. */
    public static String of(Throwable failure) {
        if (failure instanceof UncheckedIOException && failure.getCause() instanceof IOException cause) {
            return of(cause);
        }
        if (failure instanceof FileSystemException refused && refused.getReason() == null) {
            if (failure instanceof AccessDeniedException) {
                return "no permission for " + refused.getFile();
            }
            if (failure instanceof NoSuchFileException) {
                return refused.getFile() + " does not exist";
            }
            return refused.getFile() + ": " + failure.getClass().getSimpleName();
        }
        return String.valueOf(failure.getMessage());
    }
}
