package io.peerlink.server.edge.inbox;

import io.peerlink.protocol.v1.AwaitReplyResponse;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ReceiptKind;
import io.peerlink.server.dispatch.Dispatcher;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.FailureMapper;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.query.PeerQueries;
import io.peerlink.statemachine.ChatView;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.EndingView;
import io.peerlink.statemachine.QueueView;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The source of an {@code AwaitReply} call: the reply to one message, and that message's state. */
final class ReplySource implements LongPoll.Source<AwaitReplyResponse> {
    private static final int RECIPIENTS_MAX = 1_000;

    private final String peer;
    private final String conversation;
    private final long sequence;

    /** The state at the last read that found the request, which can be trimmed during the wait. */
    private volatile @Nullable AwaitReplyResponse lastState;

    ReplySource(String peer, String conversation, long sequence) {
        this.peer = peer;
        this.conversation = conversation;
        this.sequence = sequence;
    }

    @Override
    public String subject() {
        return Dispatcher.answerTo(conversation, sequence);
    }

    /** The last read must not report a stale state. */
    @Override
    public boolean endsLinearizably() {
        return true;
    }

    @Override
    public AwaitReplyResponse read(StateView view) {

        Optional<ChatView.Reply> reply = view.chat().reply(peer, conversation, sequence);
        AwaitReplyResponse.Builder response = AwaitReplyResponse.newBuilder();
        Optional<StateView.MessageStatus> status = view.status(peer, conversation, sequence, false, "", RECIPIENTS_MAX)
                .or(() ->
                        view.endings().finalStatus(peer, conversation, sequence).map(EndingView.FinalStatus::status))
                .or(() -> PeerQueries.statusAfterErasure(view, peer, conversation, sequence))
                .filter(found -> found.sender().equals(peer));
        if (status.isPresent() && view.channels().exists(conversation)) {
            throw new RouterException(ErrorMapper.error(Rejection.NO_RECIPIENTS));
        }
        if (status.isPresent()) {
            describe(status.get(), response);
            lastState = response.build();
        } else if (reply.isPresent()) {
            // The request was trimmed, and its reply shows that it arrived.
            response.setState(reply.get().requestRead() ? ReceiptKind.READ : ReceiptKind.DELIVERED)
                    .setPeer(reply.get().message().sender());
        } else {
            response.mergeFrom(Optional.ofNullable(lastState)
                    .orElseThrow(() -> new RouterException(
                            ErrorCode.UNKNOWN_MESSAGE,
                            "you sent no message with this id",
                            "use the id that the send returned")));
        }
        reply.ifPresent(found -> response.setReply(FrameMapper.messages(found.message()))
                .setCursor(InboxCursor.start(peer, false, view.epoch())
                        .at(found.inboxSequence(), found.message().sentAtMs())
                        .toString()));
        return response.build();
    }

    private void describe(StateView.MessageStatus status, AwaitReplyResponse.Builder response) {
        boolean toGroup = !Conversations.isDirect(conversation) && status.job().isEmpty();
        status.recipients().stream()
                .filter(recipient ->
                        toGroup ? recipient.deliveredAtMs() > 0 : recipient.state() != StateView.RecipientState.SENT)
                .findFirst()
                .ifPresent(recipient -> {
                    response.setState(FrameMapper.receiptKind(recipient.state()))
                            .setCancelled(recipient.state() == StateView.RecipientState.CANCELLED)
                            .setPeer(recipient.peer());
                    recipient.failure().ifPresent(failure -> response.setFailure(FailureMapper.failure(failure)));
                });
        status.job()
                .filter(job -> job.state() == QueueView.State.LEASED)
                .ifPresent(job -> response.setPeer(
                        job.history().get(job.history().size() - 1).worker()));
    }

    @Override
    public boolean isAnswer(AwaitReplyResponse response) {
        return response.hasReply()
                || response.getState() == ReceiptKind.FAILED
                || response.getState() == ReceiptKind.EXPIRED;
    }
}
