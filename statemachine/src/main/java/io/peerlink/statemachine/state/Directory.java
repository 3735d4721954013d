package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.state.v1.ProfileRecord;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The peers' profiles, and their index by search term and tag. Stateless. */
public final class Directory {
    private Directory() {}

    /** Returns the prefix of the index keys of all terms with this prefix. */
    public static byte[] termPrefix(String prefix) {
        return KeyCodec.name("n" + prefix);
    }

    /** Returns the prefix of the index keys of this tag. */
    public static byte[] tagPrefix(String tag) {
        return KeyCodec.prefix("t" + tag);
    }

    /** Returns the peer's profile, listed or not. */
    public static @Nullable ProfileRecord find(Rows rows, String peer) {
        ProfileRecord listed = rows.get(Tables.PROFILES, KeyCodec.name(peer));
        return listed != null ? listed : rows.get(Tables.UNLISTED_PROFILES, KeyCodec.name(peer));
    }

    public static boolean isUnlisted(Rows rows, String peer) {
        return rows.get(Tables.UNLISTED_PROFILES, KeyCodec.name(peer)) != null;
    }

    /** Replaces a peer's profile. A profile without terms deletes it. Unlisted ones have their own table, so that no search cursor names them. */
    public static void replace(EntryState state, String peer, ProfileRecord profile, boolean listed) {
        Transaction transaction = state.transaction();
        byte[] key = KeyCodec.name(peer);
        ProfileRecord before = transaction.get(Tables.PROFILES, key);
        ProfileRecord shown = Objects.requireNonNullElse(find(transaction, peer), ProfileRecord.getDefaultInstance());
        if (!shown.getDisplayName().equals(profile.getDisplayName())) {
            state.reportOnce(new Effect.Renamed(peer, before != null || listed));
        }
        if (before != null) {
            indexKeys(peer, before).forEach(entry -> transaction.delete(Tables.DIRECTORY, entry));
            transaction.delete(Tables.PROFILES, key);
        } else if (isUnlisted(transaction, peer)) {
            transaction.delete(Tables.UNLISTED_PROFILES, key);
        }
        if (profile.getTermsCount() > 0 && !listed) {
            transaction.put(
                    Tables.UNLISTED_PROFILES,
                    key,
                    state.entry().reached(Formats.VERSION_0_6)
                            ? profile
                            : profile.toBuilder().clearTerms().build());
        } else if (profile.getTermsCount() > 0) {
            indexKeys(peer, profile)
                    .forEach(entry -> transaction.put(Tables.DIRECTORY, entry, Empty.getDefaultInstance()));
            transaction.put(Tables.PROFILES, key, profile);
        }
    }

    private static Stream<byte[]> indexKeys(String peer, ProfileRecord profile) {
        return Stream.concat(
                profile.getTermsList().stream().map(term -> KeyCodec.names("n" + term, peer)),
                profile.getTagsList().stream().map(tag -> KeyCodec.append(tagPrefix(tag), peer)));
    }
}
