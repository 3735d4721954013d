package io.peerlink.statemachine;

import java.util.List;
import java.util.Optional;

/** Read access to the issuers' feeds of changed managed groups, under the rules of {@link StateView}. */
public interface FeedView {
    /** Returns the position after the issuer's latest change. */
    Position now(String issuer);

    /** Returns the position from which a reader gets every existing group by name, and then the changes from now on. */
    Position start(String issuer);

    /** Returns the next groups. Empty if the position is from another history of the cluster. */
    Optional<Page> read(String issuer, Position after, int groupsMax);

    /** Returns the current entry of a group. A group that the issuer does not manage appears as deleted with its history. */
    Entry entry(String issuer, String group);

    /**
     * A place between the rows of a feed. It stays valid if its own row moves.
     *
     * @param index with {@code group}, the key of the last row that was read
     * @param listedUpTo while the reader lists the existing groups, the last name that it got
     */
    record Position(long epoch, long index, String group, Optional<String> listedUpTo) {}

    record Page(List<Entry> entries, List<String> erasedUsers, Position next, boolean more) {}

    /**
     * @param revision as the issuer's back end sees it
     * @param settingsIndex the log index of the last change of the settings or the members; 0 if that predates log format 17
     */
    record Entry(
            String group,
            long lastSequence,
            TimelineView.Revision revision,
            long trimmedUpTo,
            boolean deleted,
            boolean historyDeleted,
            long settingsIndex) {}
}
