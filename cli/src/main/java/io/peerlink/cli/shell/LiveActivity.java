package io.peerlink.cli.shell;

import io.peerlink.cli.output.OutputEvent;
import io.peerlink.client.ChatListener;
import io.peerlink.client.HistoryMessage;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Shows who is typing, where messages changed, and what this peer sends from its other devices. The client calls it on one thread at a time. */
final class LiveActivity implements ChatListener {
    /** A signal that repeats, as while a peer keeps typing, is shown again only after this pause. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private static final int REMEMBERED_MAX = 1_000;

    private final String ownName;
    private final Consumer<String> lines;
    private final Map<String, Long> lastSignalNanos = new LinkedHashMap<>();

    /** {@code lines} must neutralise what it prints. */
    LiveActivity(String ownName, Consumer<String> lines) {
        this.ownName = ownName;
        this.lines = lines;
    }

    @Override
    public void onTyping(String conversation, String peer, boolean typing) {
        String line = peer + " is typing" + (conversation.contains("~") ? "" : " in " + conversation);
        if (typing) {
            showAfterPause(line);
        } else {
            lastSignalNanos.remove(line);
        }
    }

    @Override
    public void onChanged(String conversation) {
        showAfterPause("A message changed; see HISTORY " + name(conversation));
    }

    @Override
    public void onNewMessages(String channel, long lastSequence) {
        showAfterPause("New messages; see HISTORY " + channel);
    }

    private void showAfterPause(String line) {
        Long previous = lastSignalNanos.remove(line);
        long now = System.nanoTime();
        lastSignalNanos.put(line, now);
        if (lastSignalNanos.size() > REMEMBERED_MAX) {
            lastSignalNanos.remove(lastSignalNanos.keySet().iterator().next());
        }
        if (previous == null || now - previous > PAUSE.toNanos()) {
            lines.accept(line);
        }
    }

    @Override
    public void onSent(HistoryMessage message) {
        String to = name(message.id().conversation());
        String text = message.encryption().isReadable()
                ? OutputEvent.Received.of(message).body().text()
                : "[sealed, not opened]";
        lines.accept("Sent to " + to + " from another device : " + text);
    }

    private String name(String conversation) {
        return Arrays.stream(conversation.split("~", -1))
                .filter(name -> !name.equals(ownName))
                .findFirst()
                .orElse(ownName);
    }
}
