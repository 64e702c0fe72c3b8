package io.usher.node.agent.logon;

import static io.usher.node.files.XrdpSettings.GLOBALS;

import com.google.common.primitives.Ints;
import io.usher.node.agent.session.XrdpConfiguration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The best codec in which this host's xrdp sends its picture.
 *
 * @param advice how to get a better one; empty for the best
 */
public record XrdpGraphics(Codec codec, Optional<String> advice) {
    private static final String PIPELINE_CHANNEL = "Microsoft::Windows::RDS::Graphics";
    /** As {@code xrdp --version} prints them. */
    private static final Pattern H264_BUILD_OPTION = Pattern.compile("--enable-(x264|openh264)");

    private static final Pattern ORDER_WITHOUT_H264_FIRST = Pattern.compile("(?im)^\\s*order\\s*=\\s*\\[\\s*[\"']rfx");
    private static final String UPGRADE = "install xrdp 0.10.2 or newer with x264, such as Debian 13's backport";

    /** All but the first belong to the graphics pipeline. */
    public enum Codec {
        REMOTEFX("RemoteFX, without the graphics pipeline"),
        PROGRESSIVE("progressive RemoteFX"),
        H264("H.264");

        private final String words;

        Codec(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }

    /**
     * Reads the program itself, since a version says nothing about the options with which it was built.
     *
     * @param root of the machine
     */
    public static XrdpGraphics of(Path root, XrdpConfiguration settings) throws IOException {
        String program = read(root.resolve("usr/local/sbin/xrdp"));
        program = program.isEmpty() ? read(root.resolve("usr/sbin/xrdp")) : program;
        if (!program.contains(PIPELINE_CHANNEL)) {
            return limited(Codec.REMOTEFX, UPGRADE);
        }
        if (!settings.allowsChannel("drdynvc")) {
            return limited(Codec.REMOTEFX, "allow drdynvc in xrdp.ini");
        }
        int depth = settings.xrdp().get(GLOBALS, "max_bpp").map(Ints::tryParse).orElse(0);
        if (depth > 0 && depth < 32) {
            return limited(Codec.REMOTEFX, "set max_bpp=32 in xrdp.ini");
        }
        if (!H264_BUILD_OPTION.matcher(program).find()) {
            return limited(Codec.PROGRESSIVE, UPGRADE);
        }
        String codecs = read(root.resolve("etc/xrdp/gfx.toml"));
        return codecs.isEmpty() || ORDER_WITHOUT_H264_FIRST.matcher(codecs).find()
                ? limited(Codec.PROGRESSIVE, "put it first in the order of /etc/xrdp/gfx.toml")
                : new XrdpGraphics(Codec.H264, Optional.empty());
    }

    boolean hasPipeline() {
        return codec != Codec.REMOTEFX;
    }

    private static XrdpGraphics limited(Codec codec, String advice) {
        return new XrdpGraphics(codec, Optional.of(advice));
    }

    private static String read(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    }
}
