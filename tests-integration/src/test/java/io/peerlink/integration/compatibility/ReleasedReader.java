package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;

import io.peerlink.client.ChatListener;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Joins a group on a release's jars. Once standard input has a byte, it checks what it sees of the changes that {@link ReleasedClient} made. */
final class ReleasedReader {
    private ReleasedReader() {}

    /** The arguments are the router's address, and whether the release has chat features. */
    public static void main(String[] arguments) throws Exception {
        try (PeerLinkClient old = PeerLinkClient.builder()
                .servers(List.of(arguments[0]))
                .identity(Identity.generate("java-reader"))
                .build()
                .connect()) {
            old.joinGroup("club").join();
            Optional<Watcher> watcher =
                    Boolean.parseBoolean(arguments[1]) ? Optional.of(new Watcher(old)) : Optional.empty();
            System.out.println("started");
            expect((int) '\n', System.in.read());

            BlockingQueue<String> received = new LinkedBlockingQueue<>();
            old.subscribe(message -> received.add(message.text()));
            expect("edited", received.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            expect("last", received.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            expect(
                    List.of("edited", "last"),
                    old.history("club", 0, 10).join().messages().stream()
                            .map(HistoryMessage::text)
                            .toList());
            expect(List.of("club"), old.groups().join());
            expect("editor", old.members("club").join().get(0).peer());
            if (watcher.isPresent()) {
                watcher.get().check(old);
            }
            old.joinGroup("hall").join();
            old.send(OutgoingMessage.text("hall", "hello"));
            expect(
                    List.of("root", "reply"),
                    old.history("hall", 3, 10).join().messages().stream()
                            .map(HistoryMessage::text)
                            .toList());
        }
    }

    private static void expect(Object expected, @Nullable Object actual) {
        if (!expected.equals(actual)) {
            throw new AssertionError("expected " + expected + ", but got " + actual);
        }
    }

    /** A class of its own, because it cannot be loaded with 0.1.0. */
    private static final class Watcher implements ChatListener {
        private final BlockingQueue<String> signals = new LinkedBlockingQueue<>();

        Watcher(PeerLinkClient old) throws InterruptedException {
            old.chat().watch(List.of(), this);
            expect("catch up", signals.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        }

        @Override
        public void onCatchUp() {
            signals.add("catch up");
        }

        @Override
        public void onTyping(String conversation, String peer, boolean typing) {
            signals.add(peer + " types");
        }

        void check(PeerLinkClient old) throws InterruptedException {
            expect("editor types", signals.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            expect(2L, old.chat().conversations("", 10).join().items().get(0).unread());
            expect(
                    "The Editor",
                    old.chat().profile("editor").join().orElseThrow().displayName());
        }
    }
}
