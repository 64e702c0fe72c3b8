package io.usher.node.command.setup;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * xrdp's gfx.toml, which has the settings of x264 for each kind of line. A tab on a slow line claims high broadband.
 * Usher changes that section only if it is as xrdp ships it.
 */
public record XrdpCodecFile(MachineFolders folders) {
    private static final String SHIPPED = """
            [x264.broadband_high]
            preset = "superfast"
            vbv_max_bitrate = 8_000
            vbv_buffer_Size = 800

            [""";

    /** Frames of scrolling text are a third smaller. */
    private static final String TUNED = """
            [x264.broadband_high]
            # Set by Usher for scrolling text. A limit of the bit rate would make it unreadable.
            preset = "veryfast"
            profile = "high"
            fps_num = 100        # not a limit: x264 spends fewer bytes on a frame that it takes to be brief
            vbv_max_bitrate = 0

            [""";

    /** Returns the text of the file with Usher's settings. */
    public static String tuned(String text) {
        return text.replace(SHIPPED, TUNED);
    }

    /** The step that writes them, if there is anything to write. xrdp reads the file for each client. */
    List<SetupStep> tune() {
        return edit("make H.264 smaller on slow lines", XrdpCodecFile::tuned);
    }

    /** The step that undoes it, if there is anything to undo. */
    public List<SetupStep> restore() {
        return edit("restore xrdp's H.264 for slow lines", text -> text.replace(TUNED, SHIPPED));
    }

    private List<SetupStep> edit(String what, UnaryOperator<String> change) {
        Path file = folders.etc("xrdp").resolve("gfx.toml");
        SetupStep step = new SetupStep() {
            @Override
            public String what() {
                return what + ", in " + file;
            }

            @Override
            public boolean isDone() {
                return !Files.exists(file)
                        || change.apply(SystemFiles.read(file)).equals(SystemFiles.read(file));
            }

            @Override
            public void run() {
                SystemFiles.write(file, change.apply(SystemFiles.read(file)), file);
            }
        };
        return step.isDone() ? List.of() : List.of(step);
    }
}
