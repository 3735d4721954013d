package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.state.v1.ProfileRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;
import java.util.stream.Stream;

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

    /** Replaces a peer's profile. A profile without terms deletes it. */
    public static void replace(Transaction transaction, String peer, ProfileRecord profile) {
        byte[] key = KeyCodec.name(peer);
        ProfileRecord before = transaction.get(Tables.PROFILES, key);
        if (before != null) {
            indexKeys(peer, before).forEach(entry -> transaction.delete(Tables.DIRECTORY, entry));
            transaction.delete(Tables.PROFILES, key);
        }
        if (profile.getTermsCount() > 0) {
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
