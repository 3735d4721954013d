package io.peerlink.cli;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.util.List;

/**
 * Configures logging for commands. Logging is off, except for a few warnings that users must see. {@code --debug} enables it on standard
 * error.
 *
 * <p>Logback loads this class as a service. It applies only if the start script set the system property {@value #ENABLED_PROPERTY} and no Logback
 * configuration file was given. An equivalent XML file would add 70 ms to every command.
 */
public final class CliLogging extends ContextAwareBase implements Configurator {
    private static final String ENABLED_PROPERTY = "peerlink.log.command";

    /** Loggers whose warnings users see: trust on first use, an unpublished key, a reset list file, a delivery gap, a past time. */
    private static final List<String> USER_WARNING_LOGGERS = List.of(
            "io.peerlink.client.session.TofuTrustManager",
            "io.peerlink.client.DeliveryGap",
            "io.peerlink.client.Schedules",
            "io.peerlink.cli.connect.KeyPublication",
            "io.peerlink.client.identity.LineFile");

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (!Boolean.getBoolean(ENABLED_PROPERTY)
                || System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        Appender<ILoggingEvent> notes = standardError(context, "note: %msg%n");
        for (String name : USER_WARNING_LOGGERS) {
            Logger logger = context.getLogger(name);
            logger.setLevel(Level.WARN);
            logger.setAdditive(false);
            logger.addAppender(notes);
        }
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.OFF);
        root.addAppender(standardError(context, "%d{HH:mm:ss.SSS} %-5level [%thread] %logger{24} - %msg%n"));
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static Appender<ILoggingEvent> standardError(LoggerContext context, String pattern) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern(pattern);
        encoder.start();
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setTarget("System.err");
        appender.setEncoder(encoder);
        appender.start();
        return appender;
    }
}
