package io.usher.node.cli.option;

import com.google.protobuf.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/**
 * When unused sessions are logged off. Hosts, pools and the site have these settings; the most specific one applies.
 */
public final class TimeoutOptions {

    @Option(
            names = "--linger-timeout",
            paramLabel = "DURATION",
            converter = InheritableDuration.Converter.class,
            description = "How long an application session is kept after its last application closes or its client"
                    + " disconnects, up to 30d; never; or inherit.")
    private Optional<InheritableDuration> linger = Optional.empty();

    @Option(
            names = "--disconnected-timeout",
            paramLabel = "DURATION",
            converter = InheritableDuration.Converter.class,
            description = "How long a disconnected session of any kind is kept, up to 30d; never; or inherit.")
    private Optional<InheritableDuration> disconnected = Optional.empty();

    public Fields fill(Fields fields, Consumer<Duration> lingerSetter, Consumer<Duration> disconnectedSetter) {
        return fields.set("linger_timeout", linger, time -> time.give(lingerSetter))
                .set("disconnected_timeout", disconnected, time -> time.give(disconnectedSetter));
    }
}
