package io.peerlink.statemachine.view;

import io.peerlink.state.v1.CursorRecord;
import io.peerlink.statemachine.StateView.Backlog;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;

/** Sums the unconfirmed inbox entries of all peers from their cursors. An instance serves one call. */
final class BacklogReader {

    private final int peersMax;
    private int scanned;
    private long entries;
    private long peers;
    private boolean complete = true;

    private BacklogReader(int peersMax) {
        this.peersMax = peersMax;
    }

    static Backlog read(ReadSnapshot rows, int peersMax) {
        BacklogReader reader = new BacklogReader(peersMax);
        rows.scan(Tables.CURSORS, new byte[0], KeyCodec.endOfNames(), row -> reader.add(row.value()));
        return new Backlog(reader.entries, reader.peers, reader.complete);
    }

    private boolean add(CursorRecord cursor) {
        if (scanned == peersMax) {
            complete = false;
            return false;
        }
        scanned++;
        long waiting = cursor.getHead() - cursor.getConfirmed();
        if (waiting > 0) {
            entries += waiting;
            peers++;
        }
        return true;
    }
}
