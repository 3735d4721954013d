package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;

/** Read access to the settings of groups, under the rules of {@link StateView}. */
public interface GroupView {
    /** Returns empty unless the name belongs to a group. */
    Optional<Group> group(String viewer, String name);

    /** Returns the public groups by name, without those that the viewer cannot join uninvited. The scan is bounded, so a page can be short before the end. */
    GroupPage publicGroups(String viewer, Set<String> isolated, String afterGroup, int groupsMax);

    /**
     * Like {@link #publicGroups}, with the most members first.
     *
     * @param after {@link LargestPage#next} of the previous page; empty for the first page
     * @return empty until the migration to log format 20 has indexed the groups
     */
    Optional<LargestPage> largestPublicGroups(String viewer, Set<String> isolated, ByteString after, int groupsMax);

    /** @param next empty on the last page */
    record LargestPage(List<Group> groups, ByteString next) {}

    /**
     * Returns what a group withholds from its present and former members.
     *
     * @param afterPeer the last member of the previous page; empty for the first page, which alone has the former readers
     */
    Restrictions restrictions(String group, String afterPeer, int membersMax);

    /**
     * @param sharedAfter a shared history starts after this sequence
     * @param visibleAfter for each member, the sequence after which it can read
     */
    record Restrictions(long sharedAfter, SortedMap<String, Long> visibleAfter, List<String> formerReaders) {}

    /**
     * Returns managed groups in the order of their issuers and names.
     *
     * @param issuer empty for all issuers
     * @param afterGroup the last group of the previous page; empty for the first page
     */
    List<Group> managedGroups(String viewer, String issuer, String afterIssuer, String afterGroup, int groupsMax);

    /** Returns true if the peer is the back end of the issuer that manages the group. */
    boolean manages(String group, String peer);

    /** Returns true if this is an announcement group in which the viewer is neither an admin nor an owner. */
    boolean hidesMembers(String group, String viewer);

    /**
     * Returns those of the group's current members that pass the filter, which should be cheap.
     *
     * @param candidates includes every peer that passes the filter. They are looked up one by one if a channel has more members.
     */
    Audience audience(String group, boolean adminsOnly, Collection<String> candidates, Predicate<String> filter);

    /** @param examined the number of members or candidates that were read */
    record Audience(List<String> peers, int examined, boolean channel) {}

    /** Returns the groups and queues with messages that the peer has left at least once, by name. */
    List<String> formerGroupsOf(String peer, String afterGroup, int groupsMax);

    /** Returns the peers that are banned from the group, by name. */
    List<String> bans(String group, String afterPeer, int peersMax);

    /** Returns what imports have recorded under a key. A key that does not belong to the issuer appears unmarked. */
    ImportMark importMark(String issuer, String name, String member, long message);

    /** @param formerMember whether the key's member has left the group at least once */
    record ImportMark(List<Long> files, List<Long> fields, boolean formerMember) {}

    /**
     * @param membership the viewer's; an owner's for the back end of a managed group
     * @param managedBy the issuer that manages it; empty for none
     * @param retentionMs the group's own; 0 for the default
     * @param visibleAfter the viewer's current membership shows the messages after this sequence
     * @param pairUsers the users that a room for two has ever had; empty unless the viewer is its back end
     */
    record Group(
            String name,
            boolean isPrivate,
            boolean sharedHistory,
            boolean announcements,
            int members,
            Optional<StateView.MemberView> membership,
            long visibleAfter,
            String title,
            String topic,
            long retentionMs,
            String managedBy,
            boolean channel,
            boolean pair,
            List<String> pairUsers) {}

    /** @param nextAfter the name after which the next page starts; empty on the last page */
    record GroupPage(List<Group> groups, String nextAfter) {}
}
