package io.peerlink.server.agreement;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/** The result of a state comparison, from this router's point of view. */
enum Verdict {
    /** All known hashes are equal. */
    AGREED,
    /** This router is in the majority, and another router differs. */
    OTHER_DIVERGED,
    /** This router cannot be in the majority, regardless of the unknown hashes. */
    SELF_DIVERGED,
    /** The hashes differ, and the result depends on the unknown ones. */
    UNDECIDED;

    /**
     * @param own this router's hash
     * @param others the hashes that other voters reported
     * @param members the number of voters in the cluster
     * @param votes whether this router is one of them
     */
    static Verdict of(ByteString own, Collection<ByteString> others, int members, boolean votes) {
        if (others.stream().allMatch(own::equals)) {
            return AGREED;
        }
        int ownVotes = votes ? 1 : 0;
        int same = ownVotes + Collections.frequency(List.copyOf(others), own);
        if (isMajority(same, members)) {
            return OTHER_DIVERGED;
        }
        int unknown = members - ownVotes - others.size();
        return isMajority(same + unknown, members) ? UNDECIDED : SELF_DIVERGED;
    }

    private static boolean isMajority(int votes, int members) {
        return 2 * votes > members;
    }
}
