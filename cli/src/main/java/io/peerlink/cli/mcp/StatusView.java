package io.peerlink.cli.mcp;

import io.peerlink.client.Failure;
import io.peerlink.client.JobStatus;
import io.peerlink.client.MessageStatus;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Presents the delivery status of a message to an agent. */
final class StatusView {
    private static final int RECIPIENTS_MAX = 50;

    private StatusView() {}

    static Fields of(MessageStatus status) {
        Fields counts = new Fields();
        status.recipients().stream()
                .collect(Collectors.groupingBy(
                        MessageStatus.RecipientStatus::state, TreeMap::new, Collectors.counting()))
                .forEach((state, count) -> counts.put(state.name(), count));
        return new Fields()
                .put("id", status.id())
                .put("from", status.sender())
                .put("sent_at", status.sentAt())
                .put("expires_at", status.expiresAt())
                .put("counts", counts)
                .put(
                        "recipients",
                        status.recipients().stream()
                                .limit(RECIPIENTS_MAX)
                                .map(StatusView::recipient)
                                .toList())
                .putIf(status.recipients().size() > RECIPIENTS_MAX, "truncated", true)
                .put("job", status.job().map(StatusView::job));
    }

    private static Fields recipient(MessageStatus.RecipientStatus recipient) {
        return new Fields()
                .put("peer", recipient.peer())
                .put("state", recipient.state())
                .put("at", recipient.at())
                .put("untrusted_reason", recipient.failure().map(Failure::reason));
    }

    private static Fields job(JobStatus job) {
        return new Fields()
                .put("state", job.state())
                .putIf(job.cancelRequested(), "cancel_requested", true)
                .put("blocked_by", job.blockedBy())
                .put(
                        "attempts",
                        job.history().stream()
                                .map(attempt -> new Fields()
                                        .put("worker", attempt.worker())
                                        .putIf(!attempt.instance().isEmpty(), "untrusted_instance", attempt.instance())
                                        .put("result", attempt.result())
                                        .putIf(!attempt.reason().isEmpty(), "untrusted_reason", attempt.reason()))
                                .toList());
    }
}
