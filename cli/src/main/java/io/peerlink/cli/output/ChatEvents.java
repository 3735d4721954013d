package io.peerlink.cli.output;

import io.peerlink.client.MessageId;
import io.peerlink.client.TimelinePage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The events for edits, reactions, mutes and revisions. The shell, the one-shot commands and the export share them. */
public final class ChatEvents {
    private ChatEvents() {}

    public static OutputEvent edited(MessageId id) {
        return new OutputEvent.Described(EventType.EDITED, "Edited " + id, List.of("id", id.toString()));
    }

    public static OutputEvent reacted(MessageId id, String key) {
        return new OutputEvent.Described(
                EventType.REACTED, "Reacted to " + id + " with " + key, List.of("id", id.toString(), "key", key));
    }

    public static OutputEvent unreacted(MessageId id, String key) {
        return new OutputEvent.Described(
                EventType.UNREACTED, "Removed " + key + " from " + id, List.of("id", id.toString(), "key", key));
    }

    public static OutputEvent muted(String conversation, Optional<Instant> until, boolean exceptMentions) {
        List<Object> fields = new ArrayList<>(List.of("conversation", conversation));
        until.ifPresent(end -> fields.addAll(List.of("until", end.toString())));
        if (exceptMentions) {
            fields.addAll(List.of("except", "mentions"));
        }
        return new OutputEvent.Described(
                EventType.MUTED,
                "Muted " + conversation + until.map(end -> " until " + end).orElse("")
                        + (exceptMentions ? ", except mentions" : ""),
                fields);
    }

    public static OutputEvent unmuted(String conversation) {
        return new OutputEvent.Described(
                EventType.UNMUTED, "Unmuted " + conversation, List.of("conversation", conversation));
    }

    public static OutputEvent revision(TimelinePage page) {
        return new OutputEvent.Described(
                EventType.REVISION,
                "Revision " + page.revision() + " (trimmed up to " + page.trimmedUpTo() + ")",
                List.of("revision", page.revision(), "trimmed_up_to", page.trimmedUpTo()));
    }
}
