package io.peerlink.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import java.util.function.Function;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

final class LeaderChangeFilterTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DENY | WARN | n1: Failed to recognize n2 as leader for APPEND_ENTRIES since peerTerm = 6 < currentTerm = 7",
                "DENY | WARN | n2: APPEND_ENTRIES onError, lastRequest: null: CANCELLED: client cancelled",
                "NEUTRAL | INFO | n2: APPEND_ENTRIES onError, lastRequest: null: CANCELLED: client cancelled",
                "NEUTRAL | WARN | n2: APPEND_ENTRIES onError, lastRequest: null: RESOURCE_EXHAUSTED",
                "NEUTRAL | WARN | n1: Failed to recognize n2 as leader since current leader is n3 (peerTerm = currentTerm = 7)"
            })
    void dropsOnlyWhatEveryLeaderChangeCauses(FilterReply expected, String level, String line) {
        Logger logger = (Logger) LoggerFactory.getLogger("org.apache.ratis.FilterProbe");
        logger.setLevel(Level.toLevel(level));

        assertThat(new LeaderChangeFilter().decide(new LoggingEvent(Logger.FQCN, logger, Level.WARN, line, null, null)))
                .isEqualTo(expected);
    }

    @Test
    void dropsTheErrorOfAnAppendThatReachesAStoppingRouter() {
        Logger logger = (Logger) LoggerFactory.getLogger("org.apache.ratis.StopProbe");
        logger.setLevel(Level.WARN);
        Function<Throwable, FilterReply> decision = cause -> new LeaderChangeFilter()
                .decide(new LoggingEvent(Logger.FQCN, logger, Level.ERROR, "n1: Failed appendEntries*", cause, null));

        assertThat(decision.apply(new ServerNotReadyException("n1 is not in [STARTING, RUNNING]")))
                .isEqualTo(FilterReply.DENY);
        assertThat(decision.apply(new IllegalStateException("a gap"))).isEqualTo(FilterReply.NEUTRAL);
    }
}
