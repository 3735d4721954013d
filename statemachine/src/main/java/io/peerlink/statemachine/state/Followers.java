package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.state.v1.ThreadRecord;
import io.peerlink.state.v1.ThreadRecord.Follower;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.Table;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes the followers of one thread. Call {@link #store} after the changes. Apply thread only.
 *
 * <p>Invariant: each follower has one row, either in UNREAD_THREADS or in THREAD_LISTS.
 */
public final class Followers {
    /** The followers in the thread's row, which bounds the rows that one reply writes. The others are {@link EarlierFollowers}. */
    public static final int FOLLOWERS_MAX = 100;

    private static final int EARLIER_PER_STEP = 25;

    private final EntryState state;
    private final Transaction transaction;
    private final ThreadId thread;
    private final ThreadRecord.Builder record;
    private final boolean isNew;
    private int rows;

    public Followers(EntryState state, ThreadId thread) {
        this.state = state;
        this.transaction = state.transaction();
        this.thread = thread;
        ThreadRecord stored = transaction.get(Tables.THREADS, thread.key());
        this.isNew = stored == null;
        this.record = stored == null ? ThreadRecord.newBuilder().setActiveAtMs(state.clockMs()) : stored.toBuilder();
    }

    /** Returns true if the thread has no row yet. It may have replies from an import or from an earlier log format. */
    public boolean isNew() {
        return isNew;
    }

    /** Returns the number of rows that the changes have written or deleted. */
    public int rows() {
        return rows;
    }

    private int indexOf(String peer) {
        for (int i = 0; i < record.getFollowersCount(); i++) {
            if (record.getFollowers(i).getPeer().equals(peer)) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Makes the peer the most recently active follower.
     *
     * @param readUpTo the mark of a new follower
     */
    public void add(String peer, long readUpTo) {
        int index = indexOf(peer);
        if (index >= 0) {
            Follower follower = record.getFollowers(index);
            record.removeFollowers(index).addFollowers(follower);
            return;
        }
        if (record.getFollowersCount() == FOLLOWERS_MAX) {
            makeRoom();
        }
        Follower earlier = earlier(peer);
        if (earlier != null) {
            deleteEarlier(earlier);
            record.addFollowers(earlier);
            if (hasUnread(earlier)) {
                replace(record.getFollowersCount() - 1, earlier.toBuilder().clearListedAtMs());
            }
            return;
        }
        record.addFollowers(
                Follower.newBuilder().setPeer(peer).setReadUpTo(readUpTo).setListedAtMs(listTime()));
        putRow(record.getFollowers(record.getFollowersCount() - 1));
    }

    private void makeRoom() {
        if (state.entry().reached(Formats.VERSION_0_9)) {
            putEarlier(record.getFollowers(0));
            record.removeFollowers(0);
        } else {
            removeAt(0);
        }
    }

    /** Records a reply, which is unread for every follower but its sender. */
    public void replied(String sender, long sequence) {
        record.setActiveAtMs(state.clockMs());
        for (int i = 0; i < record.getFollowersCount(); i++) {
            Follower follower = record.getFollowers(i);
            if (!follower.getPeer().equals(sender)) {
                replace(i, follower.toBuilder().setLastReply(sequence).clearListedAtMs());
            } else if (follower.getListedAtMs() != 0) {
                replace(i, follower.toBuilder().setListedAtMs(listTime()));
            }
            report(follower.getPeer());
        }
        if (record.getEarlierFollowers() > 0
                && !EarlierFollowers.listedAsRead(transaction, thread, "", 1).isEmpty()) {
            state.taskQueue()
                    .put(new DueTask(
                            DueTask.Type.THREAD_REPLIED, state.clockMs(), thread.conversation(), thread.root()));
        }
    }

    /** Continues the work of {@link #replied} for some of the earlier followers, and schedules the rest. It changes no row of THREADS. */
    public void resumeReplied(DueTask due) {
        List<Follower> page = EarlierFollowers.listedAsRead(transaction, thread, due.peer(), EARLIER_PER_STEP);
        long lastReply = thread.lastReply(transaction);
        rows += page.size();
        for (Follower follower : page) {
            if (follower.getReadUpTo() < lastReply) {
                replaceEarlier(follower, follower.toBuilder().clearListedAtMs());
            }
        }
        if (page.size() == EARLIER_PER_STEP) {
            state.taskQueue().put(due.after(page.getLast().getPeer(), 0));
        }
    }

    /** Raises a follower's mark. */
    public void read(String peer, long upTo) {
        int index = indexOf(peer);
        Follower before = index >= 0 ? record.getFollowers(index) : earlier(peer);
        if (before == null || upTo <= before.getReadUpTo()) {
            return;
        }
        Follower.Builder follower = before.toBuilder().setReadUpTo(upTo);
        if (follower.getListedAtMs() == 0 && upTo >= follower.getLastReply()) {
            follower.setListedAtMs(listTime());
        }
        if (index >= 0) {
            replace(index, follower);
        } else {
            replaceEarlier(before, follower);
        }
        report(peer);
    }

    public void remove(String peer) {
        int index = indexOf(peer);
        if (index >= 0) {
            removeAt(index);
            return;
        }
        Follower earlier = earlier(peer);
        if (earlier != null) {
            removeEarlier(earlier);
        }
    }

    public void setAuthorLeft(boolean left) {
        record.setAuthorLeft(left);
    }

    public void store() {
        state.messages().of(thread.conversation()).threadStarted();
        transaction.put(Tables.THREADS, thread.key(), record.build());
    }

    /** Deletes the thread's row and those of its followers, in place of {@link #store}. Returns false if that needs another call. */
    public boolean delete() {
        if (record.getEarlierFollowers() > 0) {
            EarlierFollowers.first(transaction, thread, EARLIER_PER_STEP).forEach(this::removeEarlier);
            store();
            return false;
        }
        while (record.getFollowersCount() > 0) {
            removeAt(record.getFollowersCount() - 1);
        }
        transaction.delete(Tables.THREADS, thread.key());
        return true;
    }

    private @Nullable Follower earlier(String peer) {
        return record.getEarlierFollowers() == 0
                ? null
                : EarlierFollowers.find(transaction, thread, peer).orElse(null);
    }

    private static boolean hasUnread(Follower follower) {
        return follower.getReadUpTo() < follower.getLastReply();
    }

    private void putEarlier(Follower follower) {
        EarlierFollowers.put(transaction, thread, follower);
        record.setEarlierFollowers(record.getEarlierFollowers() + 1);
        rows++;
    }

    private void deleteEarlier(Follower follower) {
        EarlierFollowers.delete(transaction, thread, follower);
        record.setEarlierFollowers(record.getEarlierFollowers() - 1);
        rows++;
    }

    private void replaceEarlier(Follower before, Follower.Builder after) {
        deleteEarlier(before);
        putEarlier(after.build());
        moveRow(before, after.build());
    }

    private void removeEarlier(Follower follower) {
        deleteEarlier(follower);
        deleteRow(follower);
        report(follower.getPeer());
    }

    /** The time 0 stands for an unread thread. */
    private long listTime() {
        return Math.max(1, record.getActiveAtMs());
    }

    private void removeAt(int index) {
        deleteRow(record.getFollowers(index));
        report(record.getFollowers(index).getPeer());
        record.removeFollowers(index);
    }

    private void replace(int index, Follower.Builder after) {
        Follower before = record.getFollowers(index);
        record.setFollowers(index, after);
        moveRow(before, record.getFollowers(index));
    }

    private void moveRow(Follower before, Follower after) {
        if (before.getListedAtMs() != after.getListedAtMs()) {
            deleteRow(before);
            putRow(after);
        }
    }

    private void putRow(Follower follower) {
        transaction.put(tableOf(follower), keyOf(follower), Empty.getDefaultInstance());
        report(follower.getPeer());
        rows++;
    }

    private void deleteRow(Follower follower) {
        transaction.delete(tableOf(follower), keyOf(follower));
        rows++;
    }

    private static Table<Empty> tableOf(Follower follower) {
        return follower.getListedAtMs() == 0 ? Tables.UNREAD_THREADS : Tables.THREAD_LISTS;
    }

    private byte[] keyOf(Follower follower) {
        return follower.getListedAtMs() == 0
                ? thread.unreadKey(follower.getPeer())
                : thread.listKey(follower.getPeer(), follower.getListedAtMs());
    }

    private void report(String peer) {
        state.reportOnce(new Effect.ThreadsChanged(peer, thread.conversation()));
    }
}
