package io.peerlink.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A registration succeeds even if publishing the encryption key fails. */
class KeyPublicationTest {
    /** Cancels out the client's grace period, so that the wait is zero. */
    private static final Duration NONE = Duration.ofSeconds(-2);

    private static PeerLinkClient client(CompletableFuture<Void> published) {
        return (PeerLinkClient) Proxy.newProxyInstance(
                PeerLinkClient.class.getClassLoader(),
                new Class<?>[] {PeerLinkClient.class},
                (proxy, method, given) -> {
                    assertThat(method.getName()).isEqualTo("keyPublished");
                    return published;
                });
    }

    @Test
    void failureOrTimeoutDoesNotThrow() {
        PeerLinkException failure = new PeerLinkException(ErrorCode.UNAVAILABLE, "no leader", "", true);
        assertThatCode(() -> KeyPublication.await(client(CompletableFuture.failedFuture(failure)), NONE))
                .doesNotThrowAnyException();
        assertThatCode(() -> KeyPublication.await(client(new CompletableFuture<>()), NONE))
                .doesNotThrowAnyException();
        assertThatCode(() -> KeyPublication.await(client(CompletableFuture.completedFuture(null)), NONE))
                .doesNotThrowAnyException();
    }

    @Test
    void routerErrorIsLoggedOnOneLine() {
        Logger log = (Logger) LoggerFactory.getLogger(KeyPublication.class);
        ListAppender<ILoggingEvent> notes = new ListAppender<>();
        notes.start();
        log.addAppender(notes);
        try {
            KeyPublication.note("no\nnote: forged");
        } finally {
            log.detachAppender(notes);
        }
        assertThat(notes.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .singleElement(STRING)
                .endsWith("no␊note: forged");
    }

    @Test
    void preservesTheInterruptFlag() {
        Thread.currentThread().interrupt();
        KeyPublication.await(client(new CompletableFuture<>()), Duration.ofMinutes(1));
        assertThat(Thread.interrupted()).isTrue();
    }
}
