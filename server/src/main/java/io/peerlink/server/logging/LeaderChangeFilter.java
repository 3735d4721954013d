package io.peerlink.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.LoggerFactory;

/**
 * Treats Ratis' warnings about a former leader's appends as informational. After every change of the leader, also a planned one, followers
 * refuse the appends that were in flight and see their streams cancelled. A router that starts or stops refuses appends too, which Ratis
 * reports as an error. The same loggers also report real faults.
 */
public final class LeaderChangeFilter extends Filter<ILoggingEvent> {
    private static final String NOT_RUNNING = "org.apache.ratis.protocol.exceptions.ServerNotReadyException";

    @Override
    public FilterReply decide(ILoggingEvent event) {
        if (!event.getLevel().isGreaterOrEqual(Level.WARN)
                || !event.getLoggerName().startsWith("org.apache.ratis.")
                || LoggerFactory.getLogger(event.getLoggerName()).isInfoEnabled()) {
            return FilterReply.NEUTRAL;
        }
        String line = String.valueOf(event.getFormattedMessage());
        boolean earlierTerm = line.contains("Failed to recognize") && line.contains("< currentTerm");
        boolean cancelled = line.contains("APPEND_ENTRIES onError") && line.contains("CANCELLED");
        boolean notRunning = line.contains(NOT_RUNNING)
                || (event.getThrowableProxy() != null
                        && event.getThrowableProxy().getClassName().equals(NOT_RUNNING));
        return earlierTerm || cancelled || notRunning ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
