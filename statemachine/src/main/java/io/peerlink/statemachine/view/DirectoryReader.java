package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.ProfileRecord;
import io.peerlink.statemachine.ChatView.Profile;
import io.peerlink.statemachine.ChatView.ProfilePage;
import io.peerlink.statemachine.state.Directory;
import io.peerlink.statemachine.state.Isolation;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Reads one page of a directory search. An instance serves one call. */
final class DirectoryReader {

    private static final long BYTES_MAX = 1024 * 1024;

    private final Rows rows;
    private final String viewer;
    private final Isolation isolation;
    private final String prefix;
    private final String tag;
    private final List<Profile> found = new ArrayList<>();
    private final FilteredScan scan = new FilteredScan();
    private long bytes;

    DirectoryReader(Rows rows, String viewer, Isolation isolation, String prefix, String tag) {
        this.rows = rows;
        this.viewer = viewer;
        this.isolation = isolation;
        this.prefix = prefix;
        this.tag = tag;
    }

    ProfilePage read(ByteString after, int profilesMax) {
        boolean all = prefix.isEmpty() && tag.isEmpty();
        byte[] start = all ? new byte[0] : tag.isEmpty() ? Directory.termPrefix(prefix) : Directory.tagPrefix(tag);
        byte[] resume = KeyCodec.after(after.toByteArray());
        byte[] from = Arrays.compareUnsigned(resume, start) > 0 ? resume : start;
        if (all) {
            rows.scan(Tables.PROFILES, from, KeyCodec.endOfNames(), row -> visit(row.key(), 0, profilesMax));
        } else if (Arrays.compareUnsigned(from, KeyCodec.endOf(start)) < 0) {
            rows.scan(
                    Tables.DIRECTORY,
                    from,
                    KeyCodec.endOf(start),
                    row -> visit(row.key(), KeyCodec.offsetAfterName(row.key(), 0), profilesMax));
        }
        return new ProfilePage(List.copyOf(found), ByteString.copyFrom(scan.cursor()));
    }

    private boolean visit(byte[] key, int peerAt, int profilesMax) {
        String peer = KeyCodec.nameAt(key, peerAt);
        ProfileRecord record = Objects.requireNonNull(rows.get(Tables.PROFILES, KeyCodec.name(peer)));
        boolean matches = matches(key, record)
                && rows.get(Tables.BLOCKS, KeyCodec.names(peer, viewer)) == null
                && !isolation.hidesPeer(peer, viewer);
        boolean goesOn = scan.visit(key, matches, found.size() == profilesMax || bytes >= BYTES_MAX);
        if (goesOn && matches) {
            found.add(profile(peer, record, true));
            bytes += record.getSerializedSize();
        }
        return goesOn;
    }

    /** Several terms of one profile can match. It is listed only at the first of them. */
    private boolean matches(byte[] key, ProfileRecord record) {
        Optional<String> first = record.getTermsList().stream()
                .filter(term -> term.startsWith(prefix))
                .findFirst();
        return first.isPresent()
                && (prefix.isEmpty() || !tag.isEmpty() || first.get().equals(KeyCodec.nameAt(key, 1)));
    }

    static Profile profile(String peer, ProfileRecord record, boolean listed) {
        return new Profile(
                peer, record.getDisplayName(), record.getDescription(), List.copyOf(record.getTagsList()), listed);
    }

    /** Returns the peer's display name, unless it blocks the viewer. */
    static String displayName(Rows rows, String peer, String viewer) {
        ProfileRecord profile = Directory.find(rows, peer);
        return profile == null || rows.get(Tables.BLOCKS, KeyCodec.names(peer, viewer)) != null
                ? ""
                : profile.getDisplayName();
    }
}
