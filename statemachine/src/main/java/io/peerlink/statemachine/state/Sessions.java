package io.peerlink.statemachine.state;

import io.peerlink.state.v1.IncarnationRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The incarnations that the entry being applied touches. Apply thread only. */
public final class Sessions {
    private final Transaction transaction;
    private final TaskQueue taskQueue;
    private final SharedInboxCache sharedInboxes;
    private final TreeMap<String, TreeMap<Long, SessionLedger>> open = new TreeMap<>();

    Sessions(Transaction transaction, TaskQueue taskQueue, SharedInboxCache sharedInboxes) {
        this.sharedInboxes = sharedInboxes;
        this.transaction = transaction;
        this.taskQueue = taskQueue;
    }

    /** Returns the incarnation's ledger, or null if it is not known. */
    public @Nullable SessionLedger find(String peer, long incarnation) {
        Map<Long, SessionLedger> ledgers = open.computeIfAbsent(peer, _ -> new TreeMap<>());
        SessionLedger ledger = ledgers.get(incarnation);
        if (ledger == null) {
            var stored = transaction.get(Tables.INCARNATIONS, KeyCodec.numbered(peer, incarnation));
            if (stored == null) {
                return null;
            }
            ledger = new SessionLedger(transaction, peer, incarnation, stored);
            ledgers.put(incarnation, ledger);
        }
        return ledger;
    }

    public SessionLedger create(String peer, long incarnation, long clockMs) {
        IncarnationRecord fresh = IncarnationRecord.newBuilder()
                .setLowestUnsettled(1)
                .setUsedAtMs(clockMs)
                .build();
        transaction.put(Tables.INCARNATIONS, KeyCodec.numbered(peer, incarnation), fresh);
        sharedInboxes.invalidate(peer);
        taskQueue.put(new DueTask(DueTask.Type.INCARNATION, clockMs, peer, incarnation));
        SessionLedger ledger = new SessionLedger(transaction, peer, incarnation, fresh);
        open.computeIfAbsent(peer, _ -> new TreeMap<>()).put(incarnation, ledger);
        return ledger;
    }

    /** Deletes the incarnation and its outcomes, if it exists, and returns the number of outcome rows deleted. */
    public long forget(String peer, long incarnation) {
        SessionLedger ledger = find(peer, incarnation);
        if (ledger == null) {
            return 0;
        }
        open.computeIfAbsent(peer, _ -> new TreeMap<>()).remove(incarnation);
        sharedInboxes.invalidate(peer);
        return ledger.forget(taskQueue);
    }

    /** Returns true if the peer has several incarnations, so that one session may confirm entries that another has not read. */
    public boolean sharesInbox(String peer) {
        return sharedInboxes.isShared(peer, this::hasSeveralIncarnations);
    }

    private boolean hasSeveralIncarnations(String peer) {
        byte[] prefix = KeyCodec.prefix(peer);
        int[] found = {0};
        transaction.scan(Tables.INCARNATIONS, prefix, KeyCodec.endOf(prefix), row -> ++found[0] < 2);
        return found[0] > 1;
    }

    void store() {
        open.values().forEach(ledgers -> ledgers.values().forEach(SessionLedger::store));
    }
}
