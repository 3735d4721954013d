package io.peerlink.statemachine;

import io.peerlink.log.v1.Tick;
import io.peerlink.statemachine.StateView.RecipientState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The model's tick, which has no row budget. */
final class ModelTick {
    private final Model model;

    ModelTick(Model model) {
        this.model = model;
    }

    Outcome apply(Tick command) {
        model.conversations.values().forEach(conversation -> conversation.openRun = null);
        expire();
        if (model.format < Formats.APPLICATIONS) {
            trim(model.clockMs - command.getHistoryRetentionMs());
        }
        long usedBeforeMs = model.clockMs - command.getIncarnationRetentionMs();
        model.peers
                .values()
                .forEach(peer -> peer.sessions.values().removeIf(session -> session.usedAtMs <= usedBeforeMs));
        return new Outcome.Ticked(false);
    }

    /** Expires runs in the order of their receipts: by expiry time, scheduling entry, conversation and sequence. */
    private void expire() {
        Map<Long, List<ModelMessage.Run>> due = new TreeMap<>();
        for (ModelMessage.Run run : runs()) {
            run.messages.stream()
                    .mapToLong(message -> message.expiresAtMs)
                    .filter(atMs -> run.expiredUpToMs < atMs && atMs <= model.clockMs)
                    .min()
                    .ifPresent(atMs ->
                            due.computeIfAbsent(atMs, any -> new ArrayList<>()).add(run));
        }
        due.values().forEach(runs -> {
            runs.sort(Comparator.comparingLong(run -> run.expiryEntry));
            runs.forEach(this::expire);
        });
    }

    private void expire(ModelMessage.Run run) {
        run.expiredUpToMs = model.clockMs;
        run.expiryEntry = model.entries;
        Map<String, Set<Integer>> running = new TreeMap<>();
        Map<String, Set<Integer>> ended = new TreeMap<>();
        run.messages.forEach(message -> message.recipients.forEach((peer, recipient) -> {
            boolean runs = isRunning(run.conversation, peer, recipient.membership);
            (runs ? running : ended)
                    .computeIfAbsent(peer, any -> new TreeSet<>())
                    .add(recipient.membership);
        }));
        running.forEach((peer, memberships) -> memberships.forEach(membership -> expire(run, peer, membership)));
        ended.forEach((peer, memberships) -> memberships.forEach(membership -> expire(run, peer, membership)));
    }

    private boolean isRunning(String conversation, String peer, int membership) {
        Model.Group group = model.groups.get(conversation);
        return group == null || (group.members.containsKey(peer) && group.joins.getOrDefault(peer, 0) == membership);
    }

    private void expire(ModelMessage.Run run, String peer, int membership) {
        Map<String, List<List<ModelMessage>>> ranges = new TreeMap<>();
        for (ModelMessage message : run.messages) {
            ModelMessage.Recipient recipient = message.recipients.get(peer);
            if (recipient == null || recipient.membership != membership) {
                continue;
            }
            List<List<ModelMessage>> ofSender = ranges.computeIfAbsent(message.sender, any -> new ArrayList<>());
            if (recipient.state == RecipientState.SENT && message.expiresAtMs <= model.clockMs) {
                recipient.become(RecipientState.EXPIRED, model.clockMs);
                model.withEnded.add(peer);
                if (ofSender.isEmpty()) {
                    ofSender.add(new ArrayList<>());
                }
                ofSender.get(ofSender.size() - 1).add(message);
            } else {
                ofSender.add(new ArrayList<>());
            }
        }
        ranges.values()
                .forEach(ofSender ->
                        ofSender.forEach(range -> model.receipts.append(RecipientState.EXPIRED, peer, range)));
    }

    private void trim(long retainedMs) {
        List<ModelMessage.Run> ordered = runs();
        ordered.sort(Comparator.comparingLong((ModelMessage.Run run) -> run.retentionDueMs));
        for (ModelMessage.Run run : ordered) {
            if (run.retentionDueMs > retainedMs) {
                continue;
            }
            long finalAtMs = ModelTrim.finalAtMs(run);
            if (finalAtMs == Long.MAX_VALUE) {
                finalAtMs = Math.max(model.clockMs, retainedMs + 1);
            }
            run.retentionDueMs = finalAtMs;
            if (finalAtMs <= retainedMs) {
                run.messages.forEach(message -> message.trimmed = true);
            }
        }
        model.conversations.forEach(this::forgetFormer);
    }

    /** Returns the untrimmed runs, ordered by conversation and sequence. */
    private List<ModelMessage.Run> runs() {
        Set<ModelMessage.Run> runs = new LinkedHashSet<>();
        model.conversations
                .values()
                .forEach(conversation -> conversation.messages.stream()
                        .filter(message -> !message.trimmed)
                        .forEach(message -> runs.add(message.run)));
        return new ArrayList<>(runs);
    }

    /** Deletes the past memberships that ended before the oldest stored message. */
    private void forgetFormer(String id, Model.Conversation conversation) {
        long oldest = conversation.messages.stream()
                .filter(message -> !message.trimmed)
                .mapToLong(message -> message.sequence)
                .findFirst()
                .orElse(conversation.messages.size() + 1L);
        Model.Group group = model.groups.get(id);
        if (group != null && oldest > conversation.oldest) {
            group.former.values().removeIf(until -> until < oldest);
        }
        conversation.oldest = oldest;
    }
}
