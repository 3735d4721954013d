package io.peerlink.integration.support;

import static io.peerlink.testing.Timeouts.PATIENCE;

import io.peerlink.client.ClientBuilder;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.ErrorListener;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageHandler;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.identity.Identity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;

/** Base of tests that use the SDK as an application does. It closes every client after the test. */
public abstract class SdkFixture {

    /** The errors that the clients' listeners received, except handler failures. */
    public final List<PeerLinkException> errors = new CopyOnWriteArrayList<>();

    private final Routers cluster;
    private final List<PeerLinkClient> clients = new ArrayList<>();

    public SdkFixture(Routers cluster) {
        this.cluster = cluster;
    }

    @AfterEach
    void closeClients() {
        clients.forEach(PeerLinkClient::close);
    }

    public ClientBuilder builder(Identity identity) {
        return PeerLinkClient.builder()
                .servers(cluster.servers())
                .identity(identity)
                .connectTimeout(PATIENCE)
                .errorListener(new ErrorListener() {
                    @Override
                    public void handlerFailed(IncomingMessage message, Throwable error) {}

                    @Override
                    public void failed(PeerLinkException error) {
                        errors.add(error);
                    }
                });
    }

    public PeerLinkClient connect(ClientBuilder builder) {
        PeerLinkClient client = builder.build();
        clients.add(client);
        return client.connect();
    }

    public PeerLinkClient connect(String name) {
        return connect(builder(Identity.generate(name)));
    }

    public static MessageId send(PeerLinkClient sender, PeerLinkClient receiver, String text) {
        return sender.send(OutgoingMessage.text(receiver.name(), text)).id();
    }

    /** Sends {@link #numbers} and returns the id of the last message. */
    public static MessageId sendMany(PeerLinkClient sender, PeerLinkClient receiver, int count) {
        return numbers(count).stream()
                .map(text -> sender.sendAsync(OutgoingMessage.text(receiver.name(), text)))
                .toList()
                .get(count - 1)
                .join()
                .id();
    }

    public static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toList();
    }

    /** The state of a message for its only recipient. */
    public static MessageStatus.State state(PeerLinkClient sender, MessageId id) {
        return sender.status(id).join().recipients().get(0).state();
    }

    public static ErrorCode failureOf(CompletableFuture<?> future) {
        try {
            throw new AssertionError("completed with "
                    + future.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof PeerLinkException failure) {
                return failure.code();
            }
            throw new AssertionError("did not fail with a PeerLinkException", e);
        }
    }

    public static ConditionFactory await() {
        return Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20));
    }

    /** Records each message, and blocks in the first one until {@link #resume}. */
    public static final class PausedHandler implements MessageHandler {
        private final CompletableFuture<Void> resumed = new CompletableFuture<>();
        private final List<String> texts = new CopyOnWriteArrayList<>();

        @Override
        public void onMessage(IncomingMessage message) throws Exception {
            texts.add(message.text());
            resumed.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }

        public void resume() {
            resumed.complete(null);
        }

        public List<String> texts() {
            return List.copyOf(texts);
        }
    }
}
