package io.usher.node.cli.siteconfig;

import static io.usher.proto.v1.SiteConfigSetting.Type.TYPE_LIST;
import static io.usher.proto.v1.SiteConfigSetting.Type.TYPE_MULTILINE;

import com.google.common.base.Splitter;
import io.usher.node.config.SizeText;
import io.usher.node.files.SavedText;
import io.usher.node.files.UnreadableTextException;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.proto.v1.SiteConfigSetting;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Reads the value of a key as it is typed or saved. No message quotes any of it. */
public final class ValueText {

    private ValueText() {}

    /** The value, or the items of a list that are separated by commas or line breaks. */
    public static List<String> split(SiteConfigSetting setting, String text) {
        return setting.getType() == TYPE_LIST
                ? Splitter.onPattern("[,\\n]").trimResults().omitEmptyStrings().splitToList(text)
                : List.of(text);
    }

    /** The value in a file. */
    public static List<String> read(SiteConfigSetting setting, Path file) throws IOException {
        try (InputStream stream = Files.newInputStream(file)) {
            return read(setting, stream);
        }
    }

    /** Spaces in a single line count, since a password may end with one. */
    static List<String> read(SiteConfigSetting setting, InputStream stream) throws IOException {
        byte[] bytes = stream.readNBytes(ConfigValues.MAX_BYTES + 1);
        if (bytes.length > ConfigValues.MAX_BYTES) {
            throw new IOException("it is larger than " + SizeText.format(ConfigValues.MAX_BYTES));
        }
        String text;
        try {
            text = SavedText.decode(bytes);
        } catch (UnreadableTextException e) {
            throw new IOException("it is not text in UTF-8 or UTF-16");
        }
        List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
        if (lines.isEmpty()) {
            throw new IOException("it is empty");
        }
        if (setting.getType() == TYPE_MULTILINE || setting.getType() == TYPE_LIST) {
            return split(setting, normalized(text) + "\n");
        }
        if (lines.size() > 1) {
            throw new IOException("it has " + lines.size() + " lines instead of one");
        }
        return lines;
    }

    /** A text of several lines without what editors and YAML change. */
    public static String normalized(String text) {
        return text.strip().lines().map(String::stripTrailing).collect(Collectors.joining("\n"));
    }

    /** Whether a key that is no secret has this value already. */
    public static boolean isCurrent(SiteConfigSetting setting, List<String> values) {
        return setting.getType() == TYPE_MULTILINE
                ? normalized(String.join("", values)).equals(normalized(String.join("", setting.getValuesList())))
                : values.equals(setting.getValuesList());
    }
}
