package io.peerlink.integration.torture.client;

import io.peerlink.client.ChannelListener;
import io.peerlink.client.ChannelWatch;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.TimelinePage;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.torture.history.ChannelEvents;
import io.peerlink.integration.torture.history.HistoryWriter;
import io.peerlink.integration.torture.nemesis.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Sends to a channel that several members watch with the Java SDK. One of them keeps restarting its watch. Runs in the harness's process. */
public final class WatchedChannel implements AutoCloseable {
    private static final String CHANNEL = "square";
    private static final int WATCHERS = 3;
    private static final int BURST_MAX = 3;
    private static final int BURSTS_PER_RESTART = 10;
    private static final int PAGE = 1_000;
    private static final Duration PACE = Duration.ofMillis(400);
    private static final Duration SETTLE_LIMIT = Duration.ofSeconds(60);

    private final ClientSettings settings;
    private final HistoryWriter history;
    private final PeerLinkClient sender;
    private final List<Watcher> watchers = new ArrayList<>();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);
    private long sends;
    private volatile boolean running = true;

    public WatchedChannel(ClientSettings settings, HistoryWriter history) {
        this.settings = settings;
        this.history = history;
        sender = connect("crier");
        sender.groupSettings().create(CHANNEL, GroupSettings.none().asChannel()).join();
        for (int number = 0; number < WATCHERS; number++) {
            watchers.add(new Watcher(number));
        }
    }

    private PeerLinkClient connect(String name) {
        return PeerLinkClient.builder()
                .servers(settings.servers())
                .identity(Identity.generate(name))
                .build()
                .connect();
    }

    private final class Watcher implements ChannelListener {
        private final int number;
        private final PeerLinkClient client;
        private ChannelWatch watch;

        private Watcher(int number) {
            this.number = number;
            client = connect("watcher-" + number);
            client.joinGroup(CHANNEL).join();
            history.append(ChannelEvents.watched(number));
            watch = client.chat().watchChannel(CHANNEL, 0, this);
        }

        @Override
        public void onMessage(HistoryMessage message) {
            history.append(ChannelEvents.seen(number, message.id().sequence(), message.text()));
        }

        @Override
        public void onGap(long first, long last) {
            history.append(ChannelEvents.missed(number, first, last));
        }

        /** Returns once the listener has recorded its last message. Throws if the watch had failed. */
        private void end() {
            watch.close();
            watch.ended().join();
        }

        private void restart() {
            end();
            watch = client.chat().watchChannel(CHANNEL, watch.position(), this);
        }
    }

    public void start() {
        work = CompletableFuture.runAsync(this::play, thread);
    }

    private void play() {
        Random random = new Random(settings.seed());
        do {
            List<CompletableFuture<Boolean>> burst = Stream.generate(this::send)
                    .limit(1 + random.nextInt(BURST_MAX))
                    .toList();
            if (random.nextInt(BURSTS_PER_RESTART) == 0) {
                watchers.get(0).restart();
            }
            burst.forEach(CompletableFuture::join);
        } while (!Waiting.isMetWithin(settings.paced(PACE), () -> !running));
    }

    /** The result is true if the routers acknowledged the message. */
    private CompletableFuture<Boolean> send() {
        sends++;
        String text = "cry " + sends;
        return sender.sendAsync(OutgoingMessage.text(CHANNEL, text)).handle((receipt, failure) -> {
            if (failure == null) {
                history.append(ChannelEvents.sent(receipt.id().sequence(), text));
            }
            return failure == null;
        });
    }

    public void stop() {
        running = false;
    }

    /** Lets the watchers catch up, and records the history. If a watcher stays behind, the checker reports it. */
    public void finish() {
        work.join();
        // A session's sends keep their order, so no send with an unknown outcome can follow this one.
        Waiting.until("the channel accepts a last message", SETTLE_LIMIT, () -> send().join());
        long last = recordHistory();
        Waiting.isMetWithin(SETTLE_LIMIT, () -> watchers.stream().allMatch(each -> each.watch.position() >= last));
        watchers.forEach(Watcher::end);
        // A watcher that was catching up may have found more messages trimmed.
        history.append(ChannelEvents.trimmed(
                sender.chat().timeline(CHANNEL).latest(1).join().trimmedUpTo()));
    }

    /** Returns the last sequence. */
    private long recordHistory() {
        long last = 0;
        TimelinePage page;
        do {
            page = sender.chat().timeline(CHANNEL).after(last, PAGE).join();
            last = Math.max(last, page.trimmedUpTo());
            for (HistoryMessage message : page.messages()) {
                last = message.id().sequence();
                history.append(ChannelEvents.stored(last, message.text()));
            }
        } while (page.more());
        return last;
    }

    @Override
    public void close() {
        stop();
        thread.shutdownNow();
        watchers.forEach(watcher -> watcher.client.close());
        sender.close();
    }
}
