package io.peerlink.server.edge.web.routes.chat;

import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.ConversationSummary;
import io.peerlink.protocol.v1.Presence;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import java.util.List;

/** Renders conversations, presence and signals as JSON. */
final class ChatJson {
    private ChatJson() {}

    static JsonObject conversation(ConversationSummary summary) {
        return Json.object(
                "conversation",
                summary.getConversation(),
                "name",
                summary.getName(),
                "group",
                summary.getGroup(),
                "active_at",
                Json.time(summary.getActiveAtMs()),
                "last_message",
                summary.hasLastMessage() ? MessageJson.single(summary.getLastMessage()) : JsonNull.INSTANCE,
                "read_up_to",
                summary.getReadUpToSequence(),
                "unread",
                summary.getUnread(),
                "unread_is_minimum",
                summary.getUnreadIsMinimum(),
                "display_name",
                summary.getDisplayName(),
                "revision",
                Json.orNull(summary.getRevision()),
                "muted",
                summary.getMuted(),
                "muted_until",
                Json.time(summary.getMutedUntilMs()),
                "muted_except",
                Json.orNull(summary.getMutedExceptMentions() ? "mentions" : ""),
                "unread_mentions",
                summary.getUnreadMentions(),
                "channel",
                summary.getChannel(),
                "private",
                summary.getPrivate(),
                "paired_with",
                Json.orNull(summary.getPairedWith()),
                "first_unread",
                summary.getFirstUnread() == 0 ? JsonNull.INSTANCE : summary.getFirstUnread(),
                "group_revision",
                Json.orNull(summary.getGroupRevision()));
    }

    static JsonObject presence(Presence presence) {
        return Json.object(
                "peer", presence.getPeer(),
                "state", presence.getState().name().replace("PRESENCE_", ""),
                "last_seen", Json.time(presence.getLastSeenMs()));
    }

    /** Returns the events for a signal: one per sent or posted message, none for an unknown kind, and otherwise one. */
    static List<JsonObject> events(Signal signal) {
        List<JsonObject> events = switch (signal.getKindCase()) {
            case SENT -> MessageJson.messages(signal.getSent());
            case POSTED ->
                signal.getPosted().getMessagesList().stream()
                        .flatMap(run -> MessageJson.messages(run).stream())
                        .toList();
            case WATCH_ENDED ->
                List.of(Json.object("conversation", signal.getWatchEnded().getConversation()));
            case READ ->
                List.of(Json.object(
                        "conversation", signal.getRead().getConversation(),
                        "up_to", signal.getRead().getUpToSequence()));
            case TYPING ->
                List.of(Json.object(
                        "conversation", signal.getTyping().getConversation(),
                        "peer", signal.getTyping().getPeer(),
                        "stopped", signal.getTyping().getStopped()));
            case PRESENCE -> List.of(presence(signal.getPresence()));
            case CHANGED ->
                List.of(Json.object(
                        "conversation",
                        signal.getChanged().getConversation(),
                        "last",
                        Json.ifNotZero(signal.getChanged().getLastSequence())));
            case GROUP_CHANGED ->
                List.of(Json.object("conversation", signal.getGroupChanged().getConversation()));
            case MUTE_CHANGED ->
                List.of(Json.object("conversation", signal.getMuteChanged().getConversation()));
            case THREADS_CHANGED ->
                List.of(Json.object("conversation", signal.getThreadsChanged().getConversation()));
            case WATCHING -> List.of(Json.object());
            // An event stream cannot select these.
            case CANCELLED_JOB, UPDATED, RENAMED, BLOCKS, COUNTS_CHANGED, KIND_NOT_SET -> List.of();
        };
        return events.stream()
                .map(event -> Json.merge(Json.object("type", Json.lowerCase(signal.getKindCase())), event))
                .toList();
    }
}
