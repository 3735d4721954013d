package io.peerlink.client;

import io.peerlink.client.encryption.Opener;
import io.peerlink.client.inbox.MessageForm;
import io.peerlink.client.session.Session;
import io.peerlink.client.session.ViewMapper;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.protocol.v1.Typing;
import io.peerlink.protocol.v1.Watch;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes signals from the session thread to a {@link ChatListener} through a bounded queue.
 *
 * <p>When the queue is full, it drops signals until the listener has emptied it. It then selects the signals again, which makes
 * the router repeat each presence and signal a catch-up. Guarded by itself.
 */
final class ChatSignals {
    /** Large enough for the initial presence signals of 1,000 watched peers, plus other signals. */
    private static final int QUEUED_MAX = 4_096;

    private static final long QUEUED_BYTES_MAX = 8L << 20;

    private final Session session;
    private final Executor lane;
    private final Opener opener;
    private final Consumer<PeerLinkException> report;
    private Watch selection = Watch.getDefaultInstance();
    private @Nullable ChatListener listener;
    private int queued;
    private long queuedBytes;
    private boolean dropping;

    ChatSignals(Session session, Executor lane, Opener opener, Consumer<PeerLinkException> report) {
        this.session = session;
        this.lane = lane;
        this.opener = opener;
        this.report = report;
    }

    synchronized void watch(Watch wanted, @Nullable ChatListener target) {
        if (selection.getPresenceOfCount() > 0 && wanted.getPresenceOfCount() > 0) {
            // Routers report the current presence only of newly watched peers.
            session.watch(wanted.toBuilder().clearPresenceOf().build(), this::enqueue);
        }
        selection = wanted;
        listener = target;
        session.watch(wanted, this::enqueue);
    }

    private synchronized void enqueue(Signal signal) {
        dropping |= queued >= QUEUED_MAX || queuedBytes >= QUEUED_BYTES_MAX;
        if (!dropping) {
            queued++;
            queuedBytes += signal.getSerializedSize();
            lane.execute(() -> deliver(signal));
        }
    }

    private void deliver(Signal signal) {
        ChatListener target = dequeue(signal);
        if (target == null) {
            return;
        }
        switch (signal.getKindCase()) {
            case SENT -> {
                if (MessageForm.isWellFormed(signal.getSent())) {
                    HistoryMessage.of(signal.getSent(), opener).forEach(message -> call(() -> target.onSent(message)));
                }
            }
            case READ ->
                call(() -> target.onRead(
                        signal.getRead().getConversation(), signal.getRead().getUpToSequence()));
            case TYPING -> {
                Typing typing = signal.getTyping();
                call(() -> target.onTyping(typing.getConversation(), typing.getPeer(), !typing.getStopped()));
            }
            case PRESENCE -> call(() -> target.onPresence(ViewMapper.presence(signal.getPresence())));
            case CHANGED -> {
                String conversation = signal.getChanged().getConversation();
                long last = signal.getChanged().getLastSequence();
                call(last == 0 ? () -> target.onChanged(conversation) : () -> target.onNewMessages(conversation, last));
            }
            case GROUP_CHANGED ->
                call(() -> target.onGroupChanged(signal.getGroupChanged().getConversation()));
            case MUTE_CHANGED ->
                call(() -> target.onMuteChanged(signal.getMuteChanged().getConversation()));
            case THREADS_CHANGED ->
                call(() -> target.onThreadsChanged(signal.getThreadsChanged().getConversation()));
            case WATCHING -> call(target::onCatchUp);
            case CANCELLED_JOB, POSTED, WATCH_ENDED, UPDATED, RENAMED, BLOCKS, COUNTS_CHANGED, KIND_NOT_SET -> {}
        }
    }

    private synchronized @Nullable ChatListener dequeue(Signal signal) {
        queued--;
        queuedBytes -= signal.getSerializedSize();
        if (dropping && queued == 0) {
            dropping = false;
            watch(selection, listener);
        }
        return listener;
    }

    private void call(Runnable event) {
        try {
            event.run();
        } catch (RuntimeException e) {
            report.accept(new PeerLinkException(
                    ErrorCode.INTERNAL, "a chat listener threw an exception: " + e.getMessage(), "", true, e));
        }
    }
}
