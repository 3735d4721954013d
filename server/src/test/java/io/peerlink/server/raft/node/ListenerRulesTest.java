package io.peerlink.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.raft.MembershipChange;
import io.peerlink.server.raft.MembershipOutcome;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.raft.transport.RaftMembers;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ListenerRulesTest {
    /** An upper-case letter is a listener, and a lower-case letter a voter. */
    private static Member router(char letter) {
        String id = String.valueOf(Character.toLowerCase(letter));
        return new Member(id, id + ":1", id + ":2", id, Character.isUpperCase(letter));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            abc       | +D |
            abcD      | +D |
            abcD      | +d | d is a listener, and a voter cannot take its place
            abc       | +C | c is a voter, and a listener cannot take its place
            abcD      | dE |
            abcD      | de | d is a listener, and a voter cannot take its place
            abcD      | cE | c is a voter, and a listener cannot take its place
            aBC       | -b |
            aBC       | -a | a is the last voter, and a cluster needs at least one
            abcDEFGH  | +I |
            abcDEFGHI | +I |
            abcDEFGHI | iJ |
            abcDEFGHI | +j | a cluster with listeners has at most 9 routers
            abcdefghi | +J | a cluster with listeners has at most 9 routers
            abcdefghi | +j |
            """)
    void judgesAChange(String members, String request, String refusal) {
        List<RaftPeer> current = members.chars()
                .mapToObj(letter ->
                        RaftMembers.with(List.of(), router((char) letter)).get(0))
                .toList();
        Member router = router(request.charAt(1));
        MembershipChange change = switch (request.charAt(0)) {
            case '+' -> new MembershipChange.Add(router);
            case '-' -> new MembershipChange.Remove(router.id());
            default -> new MembershipChange.Replace(request.substring(0, 1), router);
        };
        assertThat(ListenerRules.check(current, change).map(outcome -> ((MembershipOutcome.Refused) outcome).detail()))
                .isEqualTo(Optional.ofNullable(refusal));
    }
}
