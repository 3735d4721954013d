package io.peerlink.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RateLimitedAppenderTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private long nanos;
    private Logger logger;

    @BeforeEach
    void attachTheAppender() {
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern("%msg%n");
        encoder.start();
        RateLimitedAppender appender = new RateLimitedAppender(() -> nanos);
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.start();
        appender.setOutputStream(output);
        logger = context.getLogger("test");
        logger.addAppender(appender);
    }

    private List<String> lines() {
        return output.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void suppressesRepeatsAfterABurstAndReportsTheirNumber() {
        for (int i = 0; i < 100; i++) {
            logger.warn("attempt " + i + " failed: {}", "reason " + (char) ('a' + i % 26));
        }
        logger.warn("something else");
        nanos += TimeUnit.MINUTES.toNanos(1);
        logger.warn("attempt 100 failed: {}", "timeout");
        logger.warn("attempt 101 failed: {}", "timeout");

        assertThat(lines())
                .hasSize(22)
                .endsWith("something else", "attempt 100 failed: timeout (80 similar lines were suppressed)");
    }

    @Test
    void doesNotLimitExemptLines() {
        IntStream.range(0, 100).forEach(i -> logger.info(RepeatLimiter.EXEMPT, "erasing peer user-{}", i));

        assertThat(lines()).hasSize(100);
    }

    @Test
    void doesNotLimitDebugLines() {
        IntStream.range(0, 100).forEach(i -> logger.debug("step {}", i));

        assertThat(lines()).hasSize(100);
    }
}
