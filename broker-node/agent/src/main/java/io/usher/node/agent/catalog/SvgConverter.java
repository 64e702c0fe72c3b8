package io.usher.node.agent.catalog;

import io.usher.node.agent.session.BoundedCommand;
import io.usher.node.agent.session.SessionSourceException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renders SVG icons with rsvg-convert, and never as root: an image parser does not need that privilege. */
record SvgConverter(List<String> program) {
    private static final Logger LOG = LoggerFactory.getLogger(SvgConverter.class);
    private static final BoundedCommand COMMAND = new BoundedCommand(Duration.ofSeconds(2), 256 << 10);
    private static final String NOBODY = "65534";

    /** Returns the converter of this host; empty if a program for it is missing. */
    static Optional<SvgConverter> find(SearchPaths paths) {
        Optional<String> converter = paths.program("rsvg-convert").map(Path::toString);
        if (!"root".equals(System.getProperty("user.name"))) {
            return converter.map(program -> new SvgConverter(List.of(program)));
        }
        return converter.flatMap(program -> paths.program("setpriv")
                .map(setpriv -> new SvgConverter(List.of(
                        setpriv.toString(),
                        "--reuid=" + NOBODY,
                        "--regid=" + NOBODY,
                        "--clear-groups",
                        "--no-new-privs",
                        program))));
    }

    /** Returns a PNG that fits into a square; empty if the conversion fails. */
    Optional<byte[]> convert(Path svg, int pixels) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("--width=" + pixels, "--height=" + pixels, "--keep-aspect-ratio", svg.toString()));
        try {
            return Optional.of(COMMAND.print(command));
        } catch (SessionSourceException e) {
            LOG.info("could not convert icon {}: {}", svg, e.getMessage());
            return Optional.empty();
        }
    }
}
