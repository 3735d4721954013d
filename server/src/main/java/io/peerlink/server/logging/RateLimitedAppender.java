package io.peerlink.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.ConsoleAppender;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Marker;

/** Writes to the console, and suppresses a line that keeps repeating with other arguments or numbers. Debug lines and exempt lines are not limited. */
public final class RateLimitedAppender extends ConsoleAppender<ILoggingEvent> {
    private static final int BURST = 20;
    private static final int KEY_CHARACTERS_MAX = 200;
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private final RepeatLimiter limiter;

    public RateLimitedAppender(LongSupplier nanoTime) {
        this.limiter = new RepeatLimiter(BURST, nanoTime);
    }

    @Override
    protected void append(ILoggingEvent event) {
        List<Marker> markers = event.getMarkerList();
        if (!event.getLevel().isGreaterOrEqual(Level.INFO)
                || (markers != null && markers.contains(RepeatLimiter.EXEMPT))) {
            super.append(event);
            return;
        }
        // Some libraries concatenate their messages instead of passing arguments.
        String template = String.valueOf(event.getMessage());
        String kind = NUMBER.matcher(template.substring(0, Math.min(template.length(), KEY_CHARACTERS_MAX)))
                .replaceAll("");
        limiter.admit(event.getLoggerName() + event.getLevel() + kind)
                .ifPresent(suppressed -> super.append(suppressed == 0 ? event : withNote(event, suppressed)));
    }

    private ILoggingEvent withNote(ILoggingEvent event, long suppressed) {
        return new LoggingEvent(
                Logger.FQCN,
                ((LoggerContext) getContext()).getLogger(event.getLoggerName()),
                event.getLevel(),
                event.getFormattedMessage() + RepeatLimiter.note(suppressed),
                event.getThrowableProxy() instanceof ThrowableProxy proxy ? proxy.getThrowable() : null,
                null);
    }
}
