package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.statemachine.EndingView;
import io.peerlink.statemachine.state.FailureReasons;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.List;

/** Reads the failure reasons in one conversation that an erasure of the peer would replace. Stateless. */
final class FailureReasonReader {
    private FailureReasonReader() {}

    static EndingView.ReasonPage read(Rows rows, String peer, String conversation, ByteString after, int reasonsMax) {
        if (!GroupVisibility.knows(rows, conversation, peer)) {
            return new EndingView.ReasonPage(List.of(), ByteString.EMPTY);
        }
        PageScan<EndingView.Reason> page = new PageScan<>(rows, after, reasonsMax);
        byte[] all = KeyCodec.prefix(conversation);
        if (rows.get(Tables.QUEUES, KeyCodec.name(conversation)) != null) {
            page.scan(Tables.JOBS, all, all, row -> ofJobs(peer, new JobRange(row.lastNumber(), row.value())));
        } else {
            byte[] visible =
                    GroupVisibility.hidesMembers(rows, conversation, peer) ? KeyCodec.prefix(conversation, peer) : all;
            page.scan(Tables.ENDINGS, all, visible, row -> {
                String reason = row.value().getFailure().getReason();
                String author = FailureReasons.author(row);
                boolean listed = FailureReasons.isFromPeer(reason)
                        && (author.equals(peer)
                                || FailureReasons.sender(rows, row, page::charge)
                                        .equals(peer));
                return listed
                        ? List.of(new EndingView.Reason(row.lastNumber(), row.lastNumber(), author, reason))
                        : List.of();
            });
        }
        return new EndingView.ReasonPage(page.items(), page.next());
    }

    private static List<EndingView.Reason> ofJobs(String peer, JobRange jobs) {
        return jobs.attempts()
                .filter(attempt -> FailureReasons.isFromPeer(attempt.getReason()))
                .filter(attempt -> attempt.getWorker().equals(peer)
                        || jobs.run().getSender().equals(peer))
                .map(attempt ->
                        new EndingView.Reason(jobs.first(), jobs.last(), attempt.getWorker(), attempt.getReason()))
                .toList();
    }
}
