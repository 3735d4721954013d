package io.peerlink.statemachine;

import io.peerlink.log.v1.SendMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The inbox limits and shares of {@link Model}, computed from the unconfirmed messages each time. */
final class ModelInboxLimits {
    private final Set<ModelMessage> charged = new HashSet<>();

    void charge(ModelMessage message) {
        charged.add(message);
    }

    boolean isHalfFull(Model.Peer peer, SendMessage request) {
        List<ModelMessage> waiting = waiting(peer);
        return reaches(2L * waiting.size(), request.getInboxMax())
                || reaches(2 * bytes(waiting), request.getInboxBytesMax());
    }

    @Nullable Rejection refusal(Model.Peer peer, String sender, SendMessage request) {
        List<ModelMessage> waiting = waiting(peer);
        if (reaches(waiting.size(), request.getInboxMax())) {
            return Rejection.INBOX_FULL;
        }
        if (reaches(bytes(waiting), request.getInboxBytesMax())) {
            return Rejection.INBOX_BYTES_FULL;
        }
        List<ModelMessage> share = waiting.stream()
                .filter(message -> charged.contains(message) && message.sender.equals(sender))
                .toList();
        if (!isHalfFull(peer, request)) {
            return null;
        }
        if (reaches((long) waiting.size() + share.size(), request.getInboxMax())) {
            return Rejection.SHARE_FULL;
        }
        return reaches(bytes(waiting) + bytes(share), request.getInboxBytesMax()) ? Rejection.SHARE_BYTES_FULL : null;
    }

    private static List<ModelMessage> waiting(Model.Peer peer) {
        return peer.inbox.subList((int) peer.confirmed, peer.inbox.size()).stream()
                .map(Model.Entry::message)
                .filter(Objects::nonNull)
                .filter(message -> Conversations.isDirect(message.conversation))
                .toList();
    }

    private static long bytes(List<ModelMessage> messages) {
        return messages.stream()
                .mapToLong(message -> message.request.getBodies(0).size())
                .sum();
    }

    private static boolean reaches(long amount, long limit) {
        return limit != 0 && amount >= limit;
    }
}
