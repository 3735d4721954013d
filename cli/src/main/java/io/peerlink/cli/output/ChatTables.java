package io.peerlink.cli.output;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.peerlink.client.ChatThread;
import io.peerlink.client.Conversation;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.Presence;
import io.peerlink.client.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The layouts of conversations, threads, presence and profiles. JSON fields have the names that the HTTP API uses. */
public final class ChatTables {
    private static final int PREVIEW_LENGTH_MAX = 60;
    private static final List<String> PROFILE = List.of("peer", "display_name", "description", "tags");

    private ChatTables() {}

    /** Returns one row per conversation. The text formats show the start of its last message. */
    public static Table conversations(List<Conversation> conversations, OutputFormat format) {
        if (format == OutputFormat.JSON) {
            return new Table(
                    List.of(
                            "conversation",
                            "name",
                            "group",
                            "active_at",
                            "last_message",
                            "read_up_to",
                            "unread",
                            "unread_is_minimum",
                            "display_name",
                            "revision",
                            "muted",
                            "muted_until",
                            "muted_except",
                            "unread_mentions",
                            "channel",
                            "paired_with",
                            "first_unread"),
                    conversations.stream()
                            .map(chat -> List.<Object>of(
                                    chat.id(),
                                    chat.name(),
                                    chat.group(),
                                    chat.activeAt(),
                                    Table.orNotKnown(chat.lastMessage().map(ChatTables::message)),
                                    chat.readUpTo(),
                                    chat.unread(),
                                    chat.unreadIsMinimum(),
                                    chat.displayName(),
                                    chat.revision().isEmpty() ? Table.NOT_KNOWN : chat.revision(),
                                    chat.muted(),
                                    Table.orNotKnown(chat.mutedUntil()),
                                    chat.mutedExceptMentions() ? "mentions" : Table.NOT_KNOWN,
                                    chat.unreadMentions(),
                                    chat.channel(),
                                    Table.orNotKnown(chat.pairedWith()),
                                    chat.firstUnread() == 0 ? Table.NOT_KNOWN : chat.firstUnread()))
                            .toList());
        }
        return new Table(
                        List.of("name", "unread", "active_at"),
                        conversations.stream()
                                .map(chat -> List.<Object>of(
                                        (chat.group() ? "#" : "") + chat.name(),
                                        chat.unread() + (chat.unreadIsMinimum() ? "+" : ""),
                                        chat.activeAt()))
                                .toList())
                .withLabel("display_name", conversations, Conversation::displayName, format)
                .withLabel(
                        "unread_mentions",
                        conversations,
                        chat -> chat.unreadMentions() == 0 ? "" : Long.toString(chat.unreadMentions()),
                        format)
                .withLabel("channel", conversations, chat -> chat.channel() ? "yes" : "", format)
                .withLabel(
                        "paired_with", conversations, chat -> chat.pairedWith().orElse(""), format)
                .withLabel("muted", conversations, ChatTables::mute, format)
                .with(
                        "last_message",
                        conversations,
                        chat -> Table.orNotKnown(chat.lastMessage().map(ChatTables::message)));
    }

    /** Returns one row per thread. The text formats show the start of its root and of its last reply. */
    public static Table threads(List<ChatThread> threads, OutputFormat format) {
        Table counts = format == OutputFormat.JSON
                ? new Table(
                        List.of(
                                "conversation",
                                "thread",
                                "replies",
                                "following",
                                "unread",
                                "unread_mentions",
                                "first_unread",
                                "unread_is_minimum"),
                        threads.stream()
                                .map(thread -> List.<Object>of(
                                        thread.id().conversation(),
                                        thread.id().sequence(),
                                        thread.replies(),
                                        thread.following(),
                                        thread.unread(),
                                        thread.unreadMentions(),
                                        thread.firstUnread() == 0 ? Table.NOT_KNOWN : thread.firstUnread(),
                                        thread.unreadIsMinimum()))
                                .toList())
                : new Table(
                        List.of("thread", "replies", "unread", "unread_mentions"),
                        threads.stream()
                                .map(thread -> List.<Object>of(
                                        thread.id().toString(),
                                        thread.replies(),
                                        thread.unread() + (thread.unreadIsMinimum() ? "+" : ""),
                                        thread.unreadMentions()))
                                .toList());
        return counts.with(
                        "root",
                        threads,
                        thread -> Table.orNotKnown(thread.root().map(ChatTables::message)))
                .with(
                        "last_reply",
                        threads,
                        thread -> Table.orNotKnown(thread.lastReply().map(ChatTables::message)));
    }

    private static String mute(Conversation chat) {
        String length = chat.mutedUntil().map(end -> "until " + end).orElse(chat.muted() ? "yes" : "");
        return chat.mutedExceptMentions() ? length + ", except mentions" : length;
    }

    private static Table.Cell message(HistoryMessage message) {
        JsonObject json = Printer.json(OutputEvent.Received.of(message));
        json.remove("type");
        String text = Body.of(message).text();
        if (text.codePointCount(0, text.length()) > PREVIEW_LENGTH_MAX) {
            text = text.substring(0, text.offsetByCodePoints(0, PREVIEW_LENGTH_MAX)) + "...";
        }
        return new Table.Cell(message.from() + SealText.mark(message.encryption(), false) + " : " + text, json);
    }

    /** One row per peer. */
    public static Table presence(List<Presence> peers) {
        return new Table(
                List.of("peer", "state", "last_seen"),
                peers.stream()
                        .map(peer -> List.<Object>of(peer.peer(), peer.state(), Table.orNotKnown(peer.lastSeen())))
                        .toList());
    }

    /** One row per profile. {@code presence} has the same order. */
    public static Table peers(List<Profile> profiles, List<Presence> presence, OutputFormat format) {
        boolean json = format == OutputFormat.JSON;
        List<String> columns = new ArrayList<>(List.of("peer", "state", "tags", "display_name"));
        if (json) {
            columns.addAll(List.of("description", "last_seen"));
        }
        List<List<Object>> rows = new ArrayList<>();
        for (int i = 0; i < profiles.size(); i++) {
            Profile profile = profiles.get(i);
            List<Object> row = new ArrayList<>(
                    List.of(profile.peer(), presence.get(i).state(), tags(profile), profile.displayName()));
            if (json) {
                row.addAll(List.of(
                        profile.description(), Table.orNotKnown(presence.get(i).lastSeen())));
            }
            rows.add(row);
        }
        return new Table(columns, rows);
    }

    /** Another peer's profile. */
    public static Table profile(Profile profile, OutputFormat format) {
        return new Table(PROFILE, List.of(fields(profile))).asProperties(format);
    }

    /** The caller's profile, which may be absent, and its presence setting. */
    public static Table ownProfile(String peer, Optional<Profile> profile, boolean hidden, OutputFormat format) {
        List<String> columns = new ArrayList<>(PROFILE);
        columns.addAll(List.of("listed", "presence_hidden"));
        List<Object> row = new ArrayList<>(fields(profile.orElseGet(() -> new Profile(peer, "", "", List.of(), true))));
        row.addAll(List.of(profile.filter(Profile::listed).isPresent(), hidden));
        return new Table(columns, List.of(row)).asProperties(format);
    }

    private static List<Object> fields(Profile profile) {
        return List.of(profile.peer(), profile.displayName(), profile.description(), tags(profile));
    }

    private static Table.Cell tags(Profile profile) {
        JsonArray json = new JsonArray();
        profile.tags().forEach(json::add);
        return new Table.Cell(profile.tags().isEmpty() ? "-" : String.join(",", profile.tags()), json);
    }
}
