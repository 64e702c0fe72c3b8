package io.usher.node.telemetry;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Writes the log, and leaves out most repetitions of a line: a broker that is down for a month must not fill the
 * journals of the others. At the level "debug" every line is written. Logback's own DuplicateMessageFilter would not
 * do: it compares format strings, and never lets a line through again. Thread-safe.
 */
public final class RateLimitedAppender extends ConsoleAppender<ILoggingEvent> {

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private final Repetitions repetitions;

    /** Public, so that a Logback configuration file can name this class. */
    public RateLimitedAppender() {
        this(System::nanoTime);
    }

    RateLimitedAppender(LongSupplier nanoTime) {
        this.repetitions = new Repetitions(nanoTime);
    }

    @Override
    protected void append(ILoggingEvent event) {
        OptionalLong leftOut = isDebugging(event) ? OptionalLong.of(0) : repetitions.admit(key(event));
        if (leftOut.isEmpty()) {
            return;
        }
        if (leftOut.getAsLong() > 0) {
            super.append(note(event, leftOut.getAsLong()));
        }
        super.append(event);
    }

    private boolean isDebugging(ILoggingEvent event) {
        return logger(Logging.OWN).isDebugEnabled()
                || logger(event.getLoggerName()).isDebugEnabled();
    }

    /** The lines of libraries count their attempts. In our own a number often names another host or user. */
    private static String key(ILoggingEvent event) {
        String message = String.valueOf(event.getFormattedMessage());
        boolean isOwn = event.getLoggerName().startsWith(Logging.OWN + ".");
        String cause = event.getThrowableProxy() == null
                ? ""
                : event.getThrowableProxy().getClassName();
        return event.getLoggerName()
                + event.getLevel()
                + cause
                + (isOwn ? message : NUMBER.matcher(message).replaceAll(""));
    }

    @SuppressWarnings("NullAway") // Null stands for no exception.
    private ILoggingEvent note(ILoggingEvent event, long leftOut) {
        return new LoggingEvent(
                Logger.FQCN,
                logger(event.getLoggerName()),
                event.getLevel(),
                "left out {} lines like the next one",
                null,
                new Object[] {leftOut});
    }

    private Logger logger(String name) {
        return ((LoggerContext) getContext()).getLogger(name);
    }
}
