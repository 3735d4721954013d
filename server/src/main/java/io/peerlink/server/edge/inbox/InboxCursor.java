package io.peerlink.server.edge.inbox;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.auth.ApiTokens;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.statemachine.StateView;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A position in one peer's inbox, which clients see as an opaque string.
 *
 * <p>An acknowledgement tells senders that their messages were delivered. A cursor therefore names everything that makes
 * its sequence meaningful, and the router refuses it elsewhere: for another peer, after a restore, or for messages if
 * its reader saw only receipts.
 *
 * @param owner a hash of the peer's name; it detects mistakes and is not a credential
 * @param atMs the time of the entry at {@code sequence}; 0 if unknown
 */
record InboxCursor(long owner, boolean receiptsOnly, long epoch, long sequence, long atMs) {
    private static final int RADIX = 36;
    private static final String NUMBER = "([0-9a-z]{1,12})";
    private static final Pattern FORM = Pattern.compile("([mr])" + String.join("-", NUMBER, NUMBER, NUMBER, NUMBER));

    /** Returns the position before the first entry. */
    static InboxCursor start(String peer, boolean receiptsOnly, long epoch) {
        return new InboxCursor(ownerOf(peer), receiptsOnly, epoch, 0, 0);
    }

    /** Throws {@code BAD_ID} unless the text is a cursor of this peer. */
    static InboxCursor parse(String peer, String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw refusal("the cursor is malformed");
        }
        if (number(parts, 2) != ownerOf(peer)) {
            throw refusal("the cursor belongs to another peer's inbox");
        }
        return new InboxCursor(
                ownerOf(peer), text.startsWith("r"), number(parts, 3), number(parts, 4), number(parts, 5));
    }

    static RouterException refusal(String message) {
        return new RouterException(ErrorCode.BAD_ID, message, "pass a cursor exactly as the router returned it");
    }

    private static long number(Matcher parts, int group) {
        return Long.parseLong(parts.group(group), RADIX);
    }

    private static long ownerOf(String peer) {
        return ApiTokens.hash(peer).asReadOnlyByteBuffer().getInt() & 0xffff_ffffL;
    }

    InboxCursor at(long entry, long entryAtMs) {
        return new InboxCursor(owner, receiptsOnly, epoch, entry, entryAtMs);
    }

    /** Returns false if the cursor comes from another history of the inbox, or from a later state than the view's. */
    boolean isIn(String peer, StateView view) {
        return epoch == view.epoch() && !view.contradictsInboxEntry(peer, sequence, atMs);
    }

    /** Returns the error for a cursor that is not in the inbox. Only a linearizable read may report it to the client. */
    static RouterException clusterChanged() {
        return new RouterException(
                ErrorCode.CLUSTER_CHANGED,
                "the cursor is not in this inbox: the routers returned to an earlier copy of their data",
                "read the inbox again without a cursor");
    }

    @Override
    public String toString() {
        return (receiptsOnly ? "r" : "m") + Long.toString(owner, RADIX) + "-" + Long.toString(epoch, RADIX) + "-"
                + Long.toString(sequence, RADIX) + "-" + Long.toString(atMs, RADIX);
    }
}
