package io.usher.node.wire;

import com.google.common.base.Ascii;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.usher.proto.v1.ApplicationAnswer.Entry;
import io.usher.proto.v1.ApplicationAnswer.Skipped;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The rules for a host's list of applications, which agents follow and brokers enforce. */
public final class ApplicationLists {
    public static final int MAX_ENTRIES = 500;
    public static final int MAX_SKIPPED = 10;
    public static final int MAX_NAME_LENGTH = 128;
    /** The limit of a resource's command line. */
    public static final int MAX_COMMAND_LENGTH = 255;

    private ApplicationLists() {}

    public static boolean isValid(Entry entry) {
        return isId(entry.getId())
                && isText(entry.getDisplayName(), MAX_NAME_LENGTH)
                && isText(entry.getCommandLine(), MAX_COMMAND_LENGTH)
                // An administrator must see all that a command does.
                && entry.getCommandLine().codePoints().noneMatch(c -> Character.getType(c) == Character.FORMAT);
    }

    /** Describes a file that is not listed, in texts that are short and safe to print. */
    public static Skipped skipped(String id, String reason) {
        return Skipped.newBuilder()
                .setId(printable(id))
                .setReason(printable(reason))
                .build();
    }

    private static String printable(String text) {
        return Ascii.truncate(text, MAX_NAME_LENGTH, "...").replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}]", "?");
    }

    public static boolean isId(String text) {
        return isText(text, MAX_NAME_LENGTH);
    }

    private static boolean isText(String text, int maxLength) {
        return !text.isBlank() && text.length() <= maxLength && text.chars().noneMatch(Character::isISOControl);
    }

    /** Returns the digest that ApplicationAnswer describes. */
    public static ByteString digest(List<Entry> entries) {
        Hasher hasher = Hashing.sha256().newHasher();
        for (Entry entry : entries) {
            String lines = String.join(
                    "\n", entry.getId(), entry.getDisplayName(), entry.getCommandLine(), entry.getHasIcon() + "\n");
            hasher.putString(lines, StandardCharsets.UTF_8);
        }
        return ByteString.copyFrom(hasher.hash().asBytes());
    }
}
