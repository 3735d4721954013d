package io.peerlink.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RouterLoggingTest {
    private final LoggerContext context = new LoggerContext();

    @TempDir
    private Path scratch;

    private Level levelOf(String logger) {
        return context.getLogger(logger).getEffectiveLevel();
    }

    @Test
    void appliesLevelsFromFile() {
        RouterLogging.setLevels(context, Path.of("../conf/log-levels.properties"));

        assertThat(levelOf("io.peerlink.server.PeerLinkServer")).isEqualTo(Level.INFO);
        assertThat(levelOf("org.apache.ratis.server.storage.RaftStorage")).isEqualTo(Level.WARN);
        assertThat(levelOf("org.apache.ratis.server.RaftServer$Division")).isEqualTo(Level.WARN);
        // A specific name overrides its parent.
        assertThat(levelOf("org.apache.ratis.thirdparty.io.netty.channel.Channel"))
                .isEqualTo(Level.ERROR);
    }

    @Test
    void aMistypedLevelChangesNothing() throws IOException {
        Path file = Files.writeString(scratch.resolve("levels"), "io.grpc = WARM\nroot = ERROR\n");

        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(events);

        RouterLogging.setLevels(context, file);

        assertThat(events.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(file + ": invalid level for logger io.grpc: WARM");
        assertThat(levelOf("io.grpc")).isEqualTo(Level.ERROR);
    }

    @Test
    void aByteOrderMarkOrALatin1CommentChangesNoLevel() throws IOException {
        RouterLogging.setLevels(context, Files.writeString(scratch.resolve("marked"), "\uFEFFa = ERROR\r\n"));
        RouterLogging.setLevels(
                context,
                Files.writeString(scratch.resolve("latin1"), "# Köln\nb = ERROR\n", StandardCharsets.ISO_8859_1));

        assertThat(levelOf("a")).isEqualTo(Level.ERROR);
        assertThat(levelOf("b")).isEqualTo(Level.ERROR);
    }

    @Test
    void defaultsToInfoIfFileIsMissing() {
        RouterLogging.setLevels(context, scratch.resolve("none"));

        assertThat(levelOf("io.grpc")).isEqualTo(Level.INFO);
    }
}
