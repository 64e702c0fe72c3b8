package io.usher.node.files;

import java.io.IOException;
import java.nio.file.Path;

/** A password, in a file of this machine or from the site's configuration. */
public sealed interface SecretSource {

    /** Returns the password. No failure quotes it. */
    String read() throws IOException;

    /** Returns the file or the setting to correct, for messages. */
    String origin();

    /** A file that is read at each use. */
    record InFile(Path file) implements SecretSource {
        @Override
        public String read() throws IOException {
            return SecretFile.read(file);
        }

        @Override
        public String origin() {
            return file.toString();
        }
    }

    /** The value of a setting. */
    record Inline(String origin, String value) implements SecretSource {
        @Override
        public String read() {
            return value;
        }

        @Override
        public String toString() {
            return origin;
        }
    }
}
