package io.peerlink.server.edge.protocol;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.protocol.v1.MarkRead;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Outcome.RequestRun;
import io.peerlink.statemachine.StateView.MessagesView;
import java.util.ArrayList;
import java.util.List;

/** Describes a peer's committed requests to its other sessions. */
public final class ActivityMapper {
    private ActivityMapper() {}

    /** Returns a signal for each send and read mark of the command that succeeded, in order. A repeated send gets none, because its message may have been edited or retracted since. */
    public static List<Signal> signals(String peer, Command command, List<RequestRun> runs) {
        List<Signal> signals = new ArrayList<>();
        long first = command.getSessionRequests().getFirstSequence();
        for (Request request : requests(command)) {
            long end = first + request.getChecksumsCount();
            for (RequestRun run : runs) {
                long from = Math.max(first, run.firstSequence());
                long to = Math.min(end, run.firstSequence() + run.count());
                if (from < to
                        && request.hasSendMessage()
                        && run.result() instanceof RequestResult.Sent sent
                        && !sent.repeated()) {
                    SendMessage send = request.getSendMessage();
                    MessagesView messages = new MessagesView(
                                    sent.conversation(),
                                    sent.firstMessageSequence() + from - run.firstSequence(),
                                    peer,
                                    sent.sentAtMs(),
                                    sent.sentAtMs() + send.getTtlMs(),
                                    send.getContentType(),
                                    send.getBodiesList().subList((int) (from - first), (int) (to - first)),
                                    send.getMetadata())
                            .withLabels(sent.labels());
                    signals.add(Signal.newBuilder()
                            .setSent(FrameMapper.messages(messages))
                            .build());
                } else if (from < to
                        && request.hasMarkRead()
                        && run.result() instanceof RequestResult.Done done
                        && done.readUpTo() > 0) {
                    signals.add(Signal.newBuilder()
                            .setRead(MarkRead.newBuilder()
                                    .setConversation(done.subject())
                                    .setUpToSequence(done.readUpTo()))
                            .build());
                }
            }
            first = end;
        }
        return signals;
    }

    /** Returns true if the command may change who sees the peer's presence. */
    public static boolean changesVisibility(Command command) {
        for (Request request : requests(command)) {
            if (request.hasHidePresence() || request.hasSetBlocked()) {
                return true;
            }
        }
        return false;
    }

    private static List<Request> requests(Command command) {
        return command.hasPeerRequest()
                ? List.of(command.getPeerRequest().getRequest())
                : command.getSessionRequests().getRequestsList();
    }
}
