package io.peerlink.client;

import static io.peerlink.client.ClientFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.protocol.v1.EditMessageRequest;
import io.peerlink.protocol.v1.EditMessageResponse;
import io.peerlink.text.StreamParameter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests a stream's writes against one stored message, which takes edits by their version as the routers do. */
final class MessageStreamTest {
    private static final OutgoingMessage FIRST = OutgoingMessage.text("bob", "one");
    private static final SendReceipt RECEIPT = new SendReceipt(new MessageId("alice~bob", 1), Instant.EPOCH, 1);

    /** The next calls fail with these errors in turn. */
    private final Queue<PeerLinkException> refusals = new ConcurrentLinkedQueue<>();

    private final List<EditMessageRequest> applied = new CopyOnWriteArrayList<>();
    private volatile long version;
    private Duration keepAlive = Duration.ofHours(1);

    private MessageStream open(OutgoingMessage first, StreamOptions options) {
        return MessageStream.open(
                new MessageStream.Host(message -> send(), this::edit, () -> 1_000, keepAlive), first, options);
    }

    private CompletableFuture<SendReceipt> send() {
        return refusals.isEmpty()
                ? CompletableFuture.completedFuture(RECEIPT)
                : CompletableFuture.failedFuture(refusals.remove());
    }

    private synchronized CompletableFuture<EditMessageResponse> edit(EditMessageRequest request) {
        if (!refusals.isEmpty()) {
            return CompletableFuture.failedFuture(refusals.remove());
        }
        boolean isIgnored = request.getVersion() <= version;
        if (!isIgnored) {
            version = request.getVersion();
            applied.add(request);
        }
        return CompletableFuture.completedFuture(EditMessageResponse.newBuilder()
                .setVersion(version)
                .setIgnored(isIgnored)
                .build());
    }

    private void refuse(boolean retryable, ErrorCode... codes) {
        Stream.of(codes).forEach(code -> refusals.add(new PeerLinkException(code, "refused", "", retryable)));
    }

    private List<String> written() {
        return applied.stream()
                .map(edit -> StreamParameter.of(edit.getContentType()).orElseThrow() + " "
                        + edit.getBody().toStringUtf8())
                .toList();
    }

    private static ErrorCode failureOf(CompletableFuture<SendReceipt> result) {
        await().until(result::isDone);
        Throwable failure = result.handle((receipt, thrown) -> thrown).join();
        return ((PeerLinkException) Objects.requireNonNull(failure.getCause())).code();
    }

    @Test
    void anAttemptThatFrozeBeforeItsFirstChunkWritesNothing() {
        StreamOptions earlier = StreamOptions.defaults().withStart(Instant.now().minusSeconds(1));
        open(FIRST, StreamOptions.defaults()).finish().join();

        assertThat(failureOf(open(FIRST, earlier).abort())).isEqualTo(ErrorCode.STREAM_SUPERSEDED);
        assertThat(written()).containsExactly("done one");
    }

    @Test
    void aRepeatOvertakesAnAttemptWhoseClockIsAhead() {
        version = Instant.now().plusSeconds(3_600).toEpochMilli() * 1_000;

        open(FIRST, StreamOptions.defaults()).finish().join();

        assertThat(written()).containsExactly("done one");
    }

    @Test
    void aWriterThatThinksRepeatsItsText() {
        keepAlive = Duration.ofMillis(1);

        MessageStream stream = open(FIRST, StreamOptions.defaults());

        await().until(() -> written().contains("open one"));
        stream.finish().join();
    }

    @Test
    void aTimeoutDoesNotHideThatTheFirstChunkMayBeStored() {
        refuse(true, ErrorCode.OUTCOME_UNKNOWN, ErrorCode.UNAVAILABLE, ErrorCode.UNAVAILABLE);

        MessageStream stream = open(FIRST, StreamOptions.defaults().withTimeout(Duration.ofMillis(400)));

        assertThat(failureOf(stream.sent())).isEqualTo(ErrorCode.OUTCOME_UNKNOWN);
    }

    @Test
    void aStreamThatIsAbortedWhileItsFirstChunkIsRefusedSendsNothingMore() {
        refuse(true, ErrorCode.INBOX_FULL);

        assertThat(failureOf(open(FIRST, StreamOptions.defaults()).abort())).isEqualTo(ErrorCode.INBOX_FULL);
        assertThat(written()).isEmpty();
    }

    @Test
    void aQuotedValueInTheContentTypeStaysWhole() {
        open(FIRST.withContentType("a/b; x=\"1; stream=2\"; stream=\"3;4\""), StreamOptions.defaults())
                .finish()
                .join();

        assertThat(applied.get(0).getContentType()).isEqualTo("a/b; x=\"1; stream=2\"; stream=done");
    }
}
