package io.peerlink.cli.demo;

import io.peerlink.client.IncomingMessage;
import io.peerlink.client.PeerLinkClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** A bot that reads each direct message, signals typing, and replies with a tip. */
final class Helpdesk {
    private static final int WAITING_MAX = 100;
    private static final Duration READING_TIME = Duration.ofMillis(700);
    private static final Duration TYPING_TIME = Duration.ofMillis(1_500);
    private static final List<String> TIPS = List.of(
            "Hello! Your message was on the disks of at least two routers before you saw its first tick.",
            "Kill the leader with the command that the demo printed, and keep writing. No message is lost or duplicated.",
            "Write to archiver. It is offline, so your message waits in its inbox and keeps a single tick.",
            "Join the group lobby to see a receipt from each member.",
            "The queue thumbnails has dead letters. Retry one that failed with HTTP 503, and a worker finishes it.",
            "Open the trace of a message to see the log index and term at which it was committed.");

    private final PeerLinkClient client;
    private final BlockingQueue<IncomingMessage> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
    private int nextTip;

    private Helpdesk(PeerLinkClient client) {
        this.client = client;
    }

    static void start(Script script) {
        Helpdesk helpdesk = new Helpdesk(script.register(
                "helpdesk", "Helpdesk", "Answers every direct message with a tip about this demo.", "bot", "support"));
        helpdesk.client.subscribe(message -> {
            if (message.group().isEmpty()) {
                helpdesk.waiting.put(message);
            }
        });
        script.repeat("helpdesk", Duration.ZERO, helpdesk::answerNext);
    }

    private void answerNext() throws InterruptedException {
        IncomingMessage message = waiting.take();
        pause(READING_TIME);
        message.markRead();
        client.chat().typing(message.from(), true);
        pause(TYPING_TIME);
        client.chat().typing(message.from(), false);
        message.reply(TIPS.get(nextTip));
        nextTip = (nextTip + 1) % TIPS.size();
    }

    /** Skips the pause while other messages wait. */
    private void pause(Duration time) throws InterruptedException {
        if (waiting.isEmpty()) {
            Thread.sleep(time.toMillis());
        }
    }
}
