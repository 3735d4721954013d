package io.peerlink.statemachine.apply.application;

import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.state.v1.LabelRecord;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.LabelIndex;
import io.peerlink.statemachine.state.OpenConversation;
import io.peerlink.statemachine.state.Reactions;
import io.peerlink.statemachine.state.Revisions;
import io.peerlink.statemachine.state.StoredMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Resolves and indexes the threads, mentions and reactions of one command's imported messages. None of them notifies anybody. */
final class ImportedLabels {
    /** The share of the entry's scan budget that one reply, mention or reaction takes. */
    private static final int COST_PER_REFERENCE = 5;

    private final EntryState state;
    private final String backEnd;
    private final String issuer;
    private final String group;
    /** The command's own messages and those that it has read. Empty stands for a trimmed one. */
    private final Map<Long, Optional<Known>> known = new TreeMap<>();

    private final Map<String, Boolean> isActive = new TreeMap<>();

    private record Known(String sender, long thread) {}

    ImportedLabels(EntryState state, String backEnd, String issuer, String group) {
        this.state = state;
        this.backEnd = backEnd;
        this.issuer = issuer;
        this.group = group;
    }

    /** Returns the messages with the labels to store. */
    List<OpenConversation.Imported> resolve(BackEndCommand.ImportMessages command) {
        List<OpenConversation.Imported> resolved = new ArrayList<>();
        for (BackEndCommand.Imported message : command.getMessagesList()) {
            LabelRecord labels = labels(message);
            resolved.add(new OpenConversation.Imported(message, labels));
            known.put(
                    command.getAfter() + resolved.size(),
                    Optional.of(new Known(message.getSender(), labels.getThread())));
        }
        return resolved;
    }

    private LabelRecord labels(BackEndCommand.Imported message) {
        LabelRecord.Builder labels = LabelRecord.newBuilder();
        message.getMentionsList().stream().filter(this::isActiveUser).forEach(labels::addMentions);
        if (message.getThread() != 0) {
            long root = find(message.getThread())
                    .map(Known::thread)
                    .filter(thread -> thread != 0)
                    .orElse(message.getThread());
            labels.setThread(root);
            find(root)
                    .map(Known::sender)
                    .filter(author ->
                            !message.getRetracted() && !author.equals(message.getSender()) && isActiveUser(author))
                    .ifPresent(labels::setRootSender);
        }
        return labels.build();
    }

    private Optional<Known> find(long sequence) {
        return known.computeIfAbsent(sequence, _ -> {
            StoredMessage stored = state.messages().find(group, sequence);
            state.chargeScan(stored == null ? 1 : stored.cost());
            return Optional.ofNullable(stored)
                    .map(found -> new Known(found.sender(), found.labels().getThread()));
        });
    }

    private boolean isActiveUser(String peer) {
        return isActive.computeIfAbsent(
                peer, _ -> UserApplier.isUser(issuer, state.peers().findActive(peer)));
    }

    /** Writes the rows about messages that have just been appended after this sequence. */
    void index(long after, List<OpenConversation.Imported> messages) {
        Map<String, Interval> mentioned = new TreeMap<>();
        long sequence = after;
        for (OpenConversation.Imported each : messages) {
            sequence++;
            LabelRecord labels = each.labels();
            for (String label : LabelIndex.labels(each.message().getSender(), labels)) {
                LabelIndex.add(state.transaction(), group, label, sequence);
                state.chargeScan(COST_PER_REFERENCE);
            }
            for (String peer : labels.getMentionsList()) {
                mentioned.merge(
                        peer,
                        new Interval(sequence, sequence),
                        (before, next) -> new Interval(before.first(), next.last()));
            }
            if (labels.getThread() != 0 && find(labels.getThread()).isPresent()) {
                new Revisions(state, group).replied(labels.getThread(), sequence);
            }
            List<BackEndCommand.ImportedReaction> reactions = each.message().getReactionsList();
            new Reactions(state, group, sequence)
                    .addImported(reactions, peer -> peer.equals(backEnd) || isActiveUser(peer));
            reactions.forEach(reaction -> state.chargeScan((long) COST_PER_REFERENCE * reaction.getPeersCount()));
        }
        mentioned.forEach((peer, range) -> FormerMembers.addMentioned(state.transaction(), group, peer, range));
    }
}
