package io.peerlink.client.inbox;

import io.peerlink.client.DeliveryTracker;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.MessageId;
import io.peerlink.client.Notice;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.Receipt;
import io.peerlink.client.ReceiptListener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches receipts to listeners as ranges, and to the trackers of individual messages.
 *
 * <p>Trackers are created on demand, so untracked sends cost nothing. A receipt can arrive before its tracker exists, so recent receipts
 * are kept and replayed to new trackers. The limits are 128 receipts in each of 1,000 conversations, and 100,000 trackers; the oldest are
 * evicted. Guarded by itself. Listeners and futures run on the inbox's lane, without the lock.
 */
public final class ReceiptBook {
    private static final int RECENT_MAX = 128;
    private static final int CONVERSATIONS_MAX = 1_000;
    static final int TRACKERS_MAX = 100_000;

    private final List<ReceiptListener> listeners = new CopyOnWriteArrayList<>();
    private final LinkedHashMap<String, ArrayDeque<Receipt>> recent = new LinkedHashMap<>(16, 0.75f, true);
    private final LinkedHashMap<MessageId, MessageTracker> trackers = new LinkedHashMap<>();
    private final Map<String, NavigableMap<Long, MessageTracker>> byConversation = new LinkedHashMap<>();
    private @Nullable PeerLinkException ended;

    private Consumer<MessageTracker> watch = tracker -> {};

    private final List<Consumer<Notice>> noticeListeners = new CopyOnWriteArrayList<>();

    public void addNoticeListener(Consumer<Notice> listener) {
        noticeListeners.add(listener);
    }

    /** Passes a notice to the listeners, like {@link #record}. */
    void announce(Notice notice, BiConsumer<String, Throwable> failed) {
        for (Consumer<Notice> listener : noticeListeners) {
            try {
                listener.accept(notice);
            } catch (Throwable e) {
                failed.accept("a notice listener threw an exception", e);
            }
        }
    }

    /** Lets {@code poller} complete the futures of trackers created from now on. */
    public synchronized void pollWith(TrackerPoller poller) {
        watch = poller::watch;
    }

    /** Adds a listener for all later receipts. */
    public void addListener(ReceiptListener listener) {
        listeners.add(listener);
    }

    /** Returns the tracker of this message, creating it if necessary. */
    public DeliveryTracker track(MessageId id) {
        MessageTracker dropped = null;
        MessageTracker tracker;
        synchronized (this) {
            MessageTracker known = trackers.get(id);
            if (known != null) {
                return known;
            }
            tracker = new MessageTracker(id, watch);
            trackers.put(id, tracker);
            byConversation
                    .computeIfAbsent(id.conversation(), conversation -> new TreeMap<>())
                    .put(id.sequence(), tracker);
            for (Receipt receipt : recent.getOrDefault(id.conversation(), new ArrayDeque<>())) {
                if (receipt.spans(id)) {
                    // This is safe under the lock, because the new tracker has no listeners yet.
                    tracker.apply(receipt);
                }
            }
            if (ended != null) {
                tracker.end(ended);
            }
            if (trackers.size() > TRACKERS_MAX) {
                dropped = removeOldest();
            }
        }
        if (dropped != null) {
            dropped.end(new PeerLinkException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "tracker evicted: too many tracked messages (limit " + TRACKERS_MAX + ")",
                    "Query the message with PeerLinkClient.status.",
                    true));
        }
        return tracker;
    }

    private MessageTracker removeOldest() {
        Iterator<MessageTracker> oldest = trackers.values().iterator();
        MessageTracker dropped = oldest.next();
        oldest.remove();
        NavigableMap<Long, MessageTracker> siblings =
                byConversation.get(dropped.id().conversation());
        if (siblings != null) {
            siblings.remove(dropped.id().sequence());
            if (siblings.isEmpty()) {
                byConversation.remove(dropped.id().conversation());
            }
        }
        return dropped;
    }

    /** Passes a receipt to the listeners and the affected trackers. Their exceptions go to {@code failed}. Runs on the inbox's lane. */
    void record(Receipt receipt, BiConsumer<String, Throwable> failed) {
        List<MessageTracker> affected = new ArrayList<>();
        synchronized (this) {
            ArrayDeque<Receipt> latest =
                    recent.computeIfAbsent(receipt.conversation(), conversation -> new ArrayDeque<>());
            latest.add(receipt);
            if (latest.size() > RECENT_MAX) {
                latest.remove();
            }
            if (recent.size() > CONVERSATIONS_MAX) {
                Iterator<String> eldest = recent.keySet().iterator();
                eldest.next();
                eldest.remove();
            }
            NavigableMap<Long, MessageTracker> tracked = byConversation.get(receipt.conversation());
            if (tracked != null && receipt.fromSequence() <= receipt.upToSequence()) {
                affected.addAll(tracked.subMap(receipt.fromSequence(), true, receipt.upToSequence(), true)
                        .values());
            }
        }
        for (ReceiptListener listener : listeners) {
            try {
                listener.onReceipt(receipt);
            } catch (Throwable e) {
                failed.accept("a receipt listener threw an exception", e);
            }
        }
        for (MessageTracker tracker : affected) {
            try {
                tracker.apply(receipt);
            } catch (Throwable e) {
                failed.accept("a delivery tracker's listener threw an exception", e);
            }
        }
    }

    /** Fails all current and future trackers, because no more receipts will arrive. */
    public void close(PeerLinkException error) {
        List<MessageTracker> all;
        synchronized (this) {
            ended = error;
            all = new ArrayList<>(trackers.values());
            trackers.clear();
            byConversation.clear();
        }
        all.forEach(tracker -> tracker.end(error));
    }
}
