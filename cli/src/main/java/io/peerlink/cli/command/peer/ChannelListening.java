package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.History;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.StandardStreams;
import io.peerlink.client.ChannelListener;
import io.peerlink.client.ChannelWatch;
import io.peerlink.client.Chat;
import io.peerlink.client.HistoryMessage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** {@code peerlink listen --channel}: prints the messages of a channel. */
final class ChannelListening implements ChannelListener {
    private final Printer printer;
    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private long left;

    private ChannelListening(Printer printer, long count) {
        this.printer = printer;
        this.left = count;
    }

    /** Returns after {@code count} messages. Without {@code after}, it starts with the next message. */
    static void run(PeerTask task, String channel, @Nullable Long after, long count)
            throws InterruptedException, ExecutionException {
        Chat chat = task.client().chat();
        long start = after != null ? after : task.await(History.lastSequence(chat.timeline(channel)));
        ChannelListening listening = new ChannelListening(task.printer(), count);
        try (ChannelWatch watch = chat.watchChannel(channel, start, listening)) {
            CompletableFuture.anyOf(listening.finished, watch.ended()).get();
        }
    }

    @Override
    public void onMessage(HistoryMessage message) {
        if (finished.isDone()) {
            return;
        }
        try {
            printer.print(OutputEvent.Received.of(message));
            StandardStreams.requireOutput();
        } catch (CliException e) {
            finished.completeExceptionally(e);
        }
        if (--left == 0) {
            finished.complete(null);
        }
    }

    @Override
    public void onGap(long first, long last) {
        System.err.println("warning: the messages " + first + " to " + last + " are no longer stored");
    }
}
