package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.ProfileRecord;
import io.peerlink.statemachine.ChatView.MemberSearch;
import io.peerlink.statemachine.ChatView.Profile;
import io.peerlink.statemachine.ChatView.ProfilePage;
import io.peerlink.statemachine.state.Directory;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.Isolation;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of a search among a group's members. An instance serves one call.
 *
 * <p>It reads a small group member by member. In a large one, that would reach a rare name only after many pages. It then reads the
 * directory's index, and afterwards the unlisted profiles, which have no index. Each {@link FilteredScan} bounds its part.
 */
final class MemberSearchReader {
    /** One page can read this many members. */
    private static final int SMALL_GROUP_MAX = 5_000;

    private static final long BYTES_MAX = 1024 * 1024;

    /** The first byte of a cursor names the table in which it continues. */
    private static final byte MEMBERS = 'm';

    private static final byte INDEX = 'i';
    private static final byte UNLISTED = 'u';

    private final Rows rows;
    private final Isolation isolation;
    private final MemberSearch search;
    private final int profilesMax;
    private final List<Profile> found = new ArrayList<>();
    private long bytes;

    MemberSearchReader(Rows rows, Isolation isolation, MemberSearch search, int profilesMax) {
        this.rows = rows;
        this.isolation = isolation;
        this.search = search;
        this.profilesMax = profilesMax;
    }

    ProfilePage read(ByteString after) {
        if (GroupVisibility.hidesMembers(rows, search.group(), search.viewer())) {
            ProfileRecord own = Directory.find(rows, search.viewer());
            if (after.isEmpty() && own != null && isMember(search.viewer()) && matches(search.viewer(), own)) {
                found.add(DirectoryReader.profile(search.viewer(), own, !Directory.isUnlisted(rows, search.viewer())));
            }
            return new ProfilePage(List.copyOf(found), ByteString.EMPTY);
        }
        boolean isSmall = Groups.findOrEmpty(rows, search.group()).getMemberCount() <= SMALL_GROUP_MAX;
        byte table =
                !after.isEmpty() ? after.byteAt(0) : isSmall || search.prefix().isEmpty() ? MEMBERS : INDEX;
        byte[] position = after.isEmpty() ? new byte[0] : after.substring(1).toByteArray();
        ByteString next = switch (table) {
            case INDEX -> readIndex(position);
            case UNLISTED -> readUnlisted(position);
            default -> readMembers(position);
        };
        return new ProfilePage(List.copyOf(found), next);
    }

    private ByteString readMembers(byte[] after) {
        FilteredScan scan = new FilteredScan();
        byte[] prefix = KeyCodec.prefix(search.group());
        byte[] from = KeyCodec.after(
                ByteString.copyFrom(prefix).concat(ByteString.copyFrom(after)).toByteArray());
        rows.scan(Tables.MEMBERS, from, KeyCodec.endOf(prefix), row -> {
            String peer = KeyCodec.nameAt(row.key(), prefix.length);
            ProfileRecord profile = Directory.find(rows, peer);
            return visit(scan, KeyCodec.name(peer), peer, profile != null && matches(peer, profile) ? profile : null);
        });
        return cursor(MEMBERS, scan);
    }

    private ByteString readIndex(byte[] after) {
        FilteredScan scan = new FilteredScan();
        byte[] start = Directory.termPrefix(search.prefix());
        byte[] resume = KeyCodec.after(after);
        byte[] from = Arrays.compareUnsigned(resume, start) > 0 ? resume : start;
        if (Arrays.compareUnsigned(from, KeyCodec.endOf(start)) < 0) {
            rows.scan(Tables.DIRECTORY, from, KeyCodec.endOf(start), row -> {
                String peer = KeyCodec.nameAt(row.key(), KeyCodec.offsetAfterName(row.key(), 0));
                ProfileRecord profile = isMember(peer) ? rows.get(Tables.PROFILES, KeyCodec.name(peer)) : null;
                // Several terms of one profile can match. It is listed only at the first of them.
                boolean wanted = profile != null
                        && firstTerm(peer, profile).equals(Optional.of(KeyCodec.nameAt(row.key(), 1)))
                        && matches(peer, profile);
                return visit(scan, row.key(), peer, wanted ? profile : null);
            });
        }
        return scan.cursor().length > 0 ? cursor(INDEX, scan) : readUnlisted(new byte[0]);
    }

    private ByteString readUnlisted(byte[] after) {
        FilteredScan scan = new FilteredScan();
        boolean[] pageEnded = {false};
        if (Arrays.compareUnsigned(KeyCodec.after(after), KeyCodec.endOfNames()) < 0) {
            rows.scan(Tables.UNLISTED_PROFILES, KeyCodec.after(after), KeyCodec.endOfNames(), row -> {
                String peer = KeyCodec.nameAt(row.key(), 0);
                pageEnded[0] = !visit(
                        scan, row.key(), peer, matches(peer, row.value()) && isMember(peer) ? row.value() : null);
                return !pageEnded[0];
            });
        }
        // If the index has filled the page, the next one starts at this table's first row.
        return pageEnded[0] && scan.cursor().length == 0
                ? ByteString.copyFrom(new byte[] {UNLISTED})
                : cursor(UNLISTED, scan);
    }

    /** @param profile null if the page must not list the peer */
    private boolean visit(FilteredScan scan, byte[] key, String peer, @Nullable ProfileRecord profile) {
        boolean goesOn = scan.visit(key, profile != null, found.size() == profilesMax || bytes >= BYTES_MAX);
        if (goesOn && profile != null) {
            found.add(DirectoryReader.profile(peer, profile, !Directory.isUnlisted(rows, peer)));
            bytes += profile.getSerializedSize();
        }
        return goesOn;
    }

    private static ByteString cursor(byte table, FilteredScan scan) {
        return scan.cursor().length == 0
                ? ByteString.EMPTY
                : ByteString.copyFrom(new byte[] {table}).concat(ByteString.copyFrom(scan.cursor()));
    }

    private boolean isMember(String peer) {
        return rows.get(Tables.MEMBERS, KeyCodec.names(search.group(), peer)) != null;
    }

    private boolean matches(String peer, ProfileRecord profile) {
        return firstTerm(peer, profile).isPresent()
                && (search.tag().isEmpty() || profile.getTagsList().contains(search.tag()))
                && rows.get(Tables.BLOCKS, KeyCodec.names(peer, search.viewer())) == null
                && !isolation.hidesPeer(peer, search.viewer());
    }

    private Optional<String> firstTerm(String peer, ProfileRecord profile) {
        List<String> terms = profile.getTermsCount() > 0
                ? profile.getTermsList()
                : search.terms().apply(peer, profile.getDisplayName());
        return terms.stream().filter(term -> term.startsWith(search.prefix())).findFirst();
    }
}
