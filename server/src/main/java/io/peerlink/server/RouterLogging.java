package io.peerlink.server;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.filter.ThresholdFilter;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.peerlink.server.logging.LeaderChangeFilter;
import io.peerlink.server.logging.RateLimitedAppender;
import io.peerlink.text.UserText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Configures a router's logging. Events go to standard output, where a supervisor or the start script collects them. Each event is a line
 * of text, or a JSON object if {@code PEERLINK_LOG_FORMAT=json}.
 *
 * <p>Logback loads this class as a service. It applies only if the start script sets the system property {@value #LEVELS} to a file of log
 * levels and no Logback configuration file is set.
 *
 * <p>The configuration is in code because parsing XML slows down startup; see docs/internals/performance-notes.md.
 */
public final class RouterLogging extends ContextAwareBase implements Configurator {
    static final boolean JSON = "json".equals(System.getenv("PEERLINK_LOG_FORMAT"));
    private static final String LEVELS = "peerlink.log.levels";
    /** The output stream. It is set only for subcommands that do not run a router. */
    private static final String TARGET = "peerlink.log.target";

    private static final String LINE = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{24} - %msg%n";
    /** A command prints only warnings and errors, in the form that the command line uses for its notes. */
    private static final String NOTE = "note: %msg%n%nopex";

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        String levels = System.getProperty(LEVELS);
        if (levels == null || System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        ConsoleAppender<ILoggingEvent> output = new RateLimitedAppender(System::nanoTime);
        output.setContext(context);
        output.setTarget(System.getProperty(TARGET, output.getTarget()));
        boolean command = System.getProperty(TARGET) != null;
        output.setEncoder(JSON ? json(context) : text(context, command ? NOTE : LINE));
        if (command) {
            ThresholdFilter warnings = new ThresholdFilter();
            warnings.setLevel(Level.WARN.toString());
            warnings.start();
            output.addFilter(warnings);
        }
        output.addFilter(new LeaderChangeFilter());
        output.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(output);
        setLevels(context, Path.of(levels));
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Applies the levels in {@code conf/log-levels.properties}. Loggers that it does not list use INFO. */
    static void setLevels(LoggerContext context, Path file) {
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
        Logger own = context.getLogger(RouterLogging.class);
        Properties levels = new Properties();
        try {
            levels.load(
                    new StringReader(UserText.decode(Files.readAllBytes(file)).content()));
        } catch (IOException | IllegalArgumentException e) {
            own.warn("cannot read the log levels: {}", e.toString());
        }
        Map<String, Level> wanted = new TreeMap<>();
        for (String name : levels.stringPropertyNames()) {
            Level level = Level.toLevel(levels.getProperty(name).trim(), null);
            if (level == null) {
                own.warn("{}: invalid level for logger {}: {}", file, name, levels.getProperty(name));
            } else {
                wanted.put(name, level);
            }
        }
        // Apply the levels last, because they could suppress the warnings above.
        wanted.forEach((name, level) -> context.getLogger(name).setLevel(level));
    }

    private static Encoder<ILoggingEvent> text(LoggerContext context, String pattern) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern(pattern);
        encoder.start();
        return encoder;
    }

    /**
     * Creates the JSON encoder. Its stable keys are timestamp (epoch ms), level, threadName, loggerName, formattedMessage and, if present,
     * throwable.
     */
    private static Encoder<ILoggingEvent> json(LoggerContext context) {
        JsonEncoder encoder = new JsonEncoder();
        encoder.setContext(context);
        encoder.setWithSequenceNumber(false);
        encoder.setWithNanoseconds(false);
        encoder.setWithContext(false);
        encoder.setWithMDC(false);
        encoder.setWithMarkers(false);
        encoder.setWithMessage(false);
        encoder.setWithArguments(false);
        encoder.setWithFormattedMessage(true);
        encoder.start();
        return encoder;
    }
}
