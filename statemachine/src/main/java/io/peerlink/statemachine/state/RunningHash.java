package io.peerlink.statemachine.state;

import com.google.protobuf.ByteString;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.store.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A hash chain over all applied changes. If two routers change any row differently, all their later hashes differ. The hash is stored with
 * the applied position, so it survives restarts and checkpoints. The last {@value #RECENT_MAX} hashes and the most recently compared ones
 * are cached. The apply thread writes, and any thread may read.
 */
public final class RunningHash {
    private static final int RECENT_MAX = 2_048;
    private static final int COMPARED_MAX = 16;

    private final Map<Long, ByteString> recent = new Recent(RECENT_MAX);
    private final Map<Long, ByteString> compared = new Recent(COMPARED_MAX);
    private final List<Effect> comparisons = new ArrayList<>();
    private ByteString newest = ByteString.EMPTY;

    /** A map that keeps only its newest entries. */
    private static final class Recent extends LinkedHashMap<Long, ByteString> {
        private static final long serialVersionUID = 1;
        private final int max;

        Recent(int max) {
            this.max = max;
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, ByteString> eldest) {
            return size() > max;
        }
    }

    /** Continues the chain from a stored hash. */
    public synchronized void restore(LogPosition position, ByteString chain) {
        newest = chain;
        recent.put(position.index(), chain);
    }

    /** Returns the hash after an entry, if it is still cached. */
    public synchronized Optional<ByteString> at(long index) {
        ByteString known = recent.get(index);
        return Optional.ofNullable(known != null ? known : compared.get(index));
    }

    synchronized ByteString extend(LogPosition position, byte[] changes) {
        MessageDigest sha256 = Sha256.begin();
        sha256.update(newest.asReadOnlyByteBuffer());
        sha256.update(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(position.term())
                .putLong(position.index())
                .flip());
        sha256.update(changes);
        newest = ByteString.copyFrom(sha256.digest());
        recent.put(position.index(), newest);
        return newest;
    }

    /** Compares this router's hash with the leader's, and reports the result as an effect of the entry. */
    public synchronized void compare(long index, ByteString leader) {
        Optional<ByteString> own = at(index);
        own.ifPresent(chain -> compared.put(index, chain));
        comparisons.add(new Effect.StateCompared(index, leader, own));
    }

    synchronized List<Effect> takeComparisons() {
        List<Effect> taken = List.copyOf(comparisons);
        comparisons.clear();
        return taken;
    }
}
