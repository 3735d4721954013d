package io.peerlink.cli.output;

import com.google.gson.JsonObject;
import io.peerlink.client.Conversation;
import io.peerlink.client.GroupInvitation;
import io.peerlink.client.GroupMember;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.OwnData;
import io.peerlink.client.Profile;
import io.peerlink.client.Schedule;
import io.peerlink.client.ScheduledSend;
import io.peerlink.client.TokenInfo;
import io.peerlink.client.WebhookStatus;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Writes the lines of {@code peerlink export}, one JSON object each. */
public final class ExportLines {
    private final Consumer<String> lines;

    public ExportLines(Consumer<String> lines) {
        this.lines = lines;
    }

    public void profile(String peer, Optional<Profile> profile, boolean presenceHidden) {
        write(EventType.PROFILE, ChatTables.ownProfile(peer, profile, presenceHidden, OutputFormat.JSON));
    }

    /** @param kind {@code group} or {@code queue} */
    public void membership(String kind, String name, Optional<GroupMember> member) {
        write(
                EventType.MEMBERSHIP,
                new Table(
                        List.of(kind, "role", "since"),
                        List.of(List.of(
                                name,
                                member.map(own -> own.role().name().toLowerCase(Locale.ROOT)),
                                member.map(GroupMember::since)))));
    }

    public void blocked(String peer) {
        write(EventType.BLOCKED, ResultTables.blocked(List.of(peer)));
    }

    public void scheduled(ScheduledSend send) {
        Table summary = ScheduleViews.schedules(List.of(send.schedule()), OutputFormat.JSON);
        JsonObject fields = summary.json(summary.rows().get(0));
        JsonObject headers = new JsonObject();
        send.headers().forEach(headers::addProperty);
        fields.add("headers", headers);
        send.inReplyTo().ifPresent(id -> fields.addProperty("in_reply_to", id.toString()));
        new MessageLabels(send.thread().orElse(0), send.mentions(), 0, 0).addTo(fields);
        send.orderKey().ifPresent(key -> fields.addProperty("order_key", key));
        send.schedule().content().ifPresent(content -> {
            fields.addProperty("content_type", content.contentType());
            if (content.text().isEmpty() && send.body().length > 0) {
                fields.addProperty("body_base64", Base64.getEncoder().encodeToString(send.body()));
            }
        });
        write(EventType.SCHEDULED, fields);
    }

    public void failedSchedule(Schedule schedule) {
        write(EventType.SCHEDULE_FAILED, ScheduleViews.failedSchedules(List.of(schedule)));
    }

    public void invitation(GroupInvitation invitation) {
        write(
                EventType.INVITATION,
                new Table(
                        List.of("group", "by", "at"),
                        List.of(List.of(invitation.group(), invitation.by(), invitation.at()))));
    }

    public void token(TokenInfo token) {
        write(EventType.TOKEN, TokenTables.tokens(List.of(token)));
    }

    public void webhook(WebhookStatus webhook) {
        write(EventType.WEBHOOK, new Table(List.of("url"), List.of(List.of(webhook.url()))));
    }

    public void contact(OwnData.Contact contact) {
        if (!contact.address().isEmpty() || !contact.zone().isEmpty()) {
            write(
                    EventType.CONTACT,
                    new Table(List.of("address", "zone"), List.of(List.of(contact.address(), contact.zone()))));
        }
    }

    public void reason(OwnData.Reason reason) {
        write(
                EventType.FAILURE_REASON,
                new Table(
                        List.of("first_id", "id", "peer", "reason"),
                        List.of(List.of(
                                reason.first().toString(), reason.last().toString(), reason.author(), reason.text()))));
    }

    public void instanceLabel(OwnData.InstanceLabel label) {
        write(
                EventType.INSTANCE_LABEL,
                new Table(
                        List.of("first_id", "id", "instance"),
                        List.of(List.of(label.first().toString(), label.last().toString(), label.instance()))));
    }

    public void reactions(OwnData.Reactions own) {
        own.keys().forEach(key -> write(EventType.REACTED, Printer.json(ChatEvents.reacted(own.message(), key))));
    }

    public void mute(Conversation conversation) {
        write(
                EventType.MUTED,
                Printer.json(ChatEvents.muted(
                        conversation.id(), conversation.mutedUntil(), conversation.mutedExceptMentions())));
    }

    public void message(HistoryMessage message) {
        JsonObject fields = Printer.json(OutputEvent.Received.of(message));
        message.orderKey().ifPresent(key -> fields.addProperty("order_key", key));
        write(EventType.MESSAGE, fields);
    }

    private void write(EventType type, Table row) {
        write(type, row.json(row.rows().get(0)));
    }

    private void write(EventType type, JsonObject fields) {
        JsonObject line = new JsonObject();
        line.addProperty("type", type.json());
        fields.remove("type");
        fields.asMap().forEach(line::add);
        lines.accept(Printer.line(line));
    }
}
