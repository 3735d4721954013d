package io.peerlink.statemachine.apply.message;

import io.peerlink.log.v1.ChatCommand;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StreamTypes;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.EditCharges;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.Mutes;
import io.peerlink.statemachine.state.OpenInbox;
import io.peerlink.statemachine.state.ReactionKey;
import io.peerlink.statemachine.state.Reactions;
import io.peerlink.statemachine.state.Revisions;
import io.peerlink.statemachine.state.StoredMessage;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.state.UserRules;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies edits, reactions, mutes and follows. None of them creates an inbox entry or changes a recipient's state. */
public final class ChatApplier {
    private static final String SEALED = "application/peerlink-e2ee";
    private static final int CONTENT_TYPE_LENGTH_MAX = 127;
    private static final int CLEAR_BATCH_SIZE = 500;

    private final EntryState state;
    private final ChatCommand command;
    private final String peer;
    private final String conversation;

    public ChatApplier(EntryState state, ChatCommand command) {
        this.state = state;
        this.command = command;
        this.peer = command.getCaller().getPeer();
        String name = command.getConversation();
        this.conversation = state.nameKindFor(peer, name) == NameKind.PEER ? Conversations.direct(peer, name) : name;
    }

    public Outcome apply() {
        Rejection refusal = state.entry().reached(Formats.VERSION_0_4) && conversation.indexOf(0) < 0
                ? Callers.refusal(state, command.getCaller())
                : Rejection.BAD_REQUEST;
        if (refusal == null && state.peers().findActive(peer) == null) {
            refusal = Rejection.ERASED;
        }
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        return switch (command.getKindCase()) {
            case EDIT, REACT -> changeMessage();
            case CLEAR_REACTION -> clearReaction(command.getClearReaction());
            case MUTE_UNTIL_MS -> mute(command.getMuteUntilMs());
            case FOLLOW ->
                new ThreadApplier(state).follow(peer, conversation, command.getSequence(), command.getFollow());
            case POLLED -> {
                state.peers().polled(peer);
                yield new Outcome.Done();
            }
            case KIND_NOT_SET -> new Outcome.Refused(Rejection.BAD_REQUEST);
        };
    }

    private Outcome changeMessage() {
        if (state.scanBudgetLeft() == 0) {
            return new Outcome.Refused(Rejection.RATE_LIMITED);
        }
        long sequence = command.getSequence();
        StoredMessage message = GroupVisibility.canRead(state.transaction(), conversation, peer, sequence, sequence)
                ? state.messages().find(conversation, sequence)
                : null;
        if (message == null) {
            return new Outcome.Refused(Rejection.UNKNOWN_MESSAGE);
        }
        state.chargeScan(message.cost());
        return command.hasEdit() ? edit(message, command.getEdit()) : react(message, command.getReact());
    }

    private Outcome edit(StoredMessage message, ChatCommand.Edit edit) {
        if (!message.sender().equals(peer)) {
            return new Outcome.Refused(Rejection.EDIT_BY_OTHER);
        }
        if (edit.getAbortStream()) {
            return endStream(
                    message,
                    edit,
                    StreamTypes.withState(message.contentType(), StreamTypes.ABORTED)
                            .orElse(""));
        }
        Outcome outcome = replaceContent(message, edit);
        return outcome instanceof Outcome.Refused && onlyEndsStream(message, edit)
                ? endStream(message, edit, edit.getContentType())
                : outcome;
    }

    /** Returns true if the edit changes nothing except that it ends an open stream, or repeats such an edit. */
    private boolean onlyEndsStream(StoredMessage message, ChatCommand.Edit edit) {
        String stored = message.contentType();
        return state.entry().reached(Formats.VERSION_0_7)
                && (StreamTypes.isOpen(stored) || stored.equals(edit.getContentType()))
                && Stream.of(StreamTypes.DONE, StreamTypes.ABORTED)
                        .flatMap(end -> StreamTypes.withState(stored, end).stream())
                        .anyMatch(edit.getContentType()::equals)
                && message.body().equals(edit.getBody());
    }

    /** The end of a stream carries no text, so it needs no permission to send, no open window and no allowance. */
    private Outcome endStream(StoredMessage message, ChatCommand.Edit edit, String contentType) {
        if (takesNoChange(message)) {
            return new Outcome.Refused(Rejection.NOT_EDITABLE);
        }
        if (message.isImported()) {
            return new Outcome.Refused(Rejection.EDIT_OF_IMPORTED);
        }
        if (edit.getVersion() != 0 && edit.getVersion() <= message.version()) {
            return ignored(message);
        }
        if (!StreamTypes.isOpen(message.contentType())) {
            return withSameBody(message);
        }
        if (contentType.length() > CONTENT_TYPE_LENGTH_MAX) {
            return new Outcome.Refused(Rejection.BAD_CONTENT_TYPE);
        }
        StoredRun.Content content = new StoredRun.Content(
                message.body(), contentType, state.clockMs(), Math.max(edit.getVersion(), message.version()));
        return state.messages().of(conversation).edit(state.transaction(), message, content)
                ? edited(message, content)
                : new Outcome.Refused(Rejection.EDIT_TOO_LARGE);
    }

    private Outcome replaceContent(StoredMessage message, ChatCommand.Edit edit) {
        Rejection refusal = refusal(message);
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        String contentType = message.contentType();
        if (contentType.equals(SEALED) || edit.getContentType().equals(SEALED)) {
            return new Outcome.Refused(Rejection.EDIT_OF_SEALED);
        }
        if (message.isImported()) {
            return new Outcome.Refused(Rejection.EDIT_OF_IMPORTED);
        }
        long version = state.entry().reached(Formats.VERSION_0_6) ? edit.getVersion() : 0;
        if (version != 0 && version <= message.version()) {
            return ignored(message);
        }
        boolean sameBody =
                contentType.equals(edit.getContentType()) && message.body().equals(edit.getBody());
        Rejection late = windowRefusal(message.run(), edit);
        // A new version of the same body is stored, so that it stops older edits. After the window, none can follow.
        if (sameBody && (version == 0 || late != null)) {
            return withSameBody(message);
        }
        if (late != null) {
            return new Outcome.Refused(late);
        }
        long growth = (long) edit.getBody().size() - message.body().size();
        UserRules.Wait wait = growth > 0
                ? state.userRules().waitToStore(peer)
                : state.userRules().waitToWrite(peer);
        if (wait != null) {
            return new Outcome.Refused(wait.rejection(), wait.ms());
        }
        // Readers take the time of an open stream's last edit as its writer's sign of life.
        boolean keepsTime =
                sameBody && !(state.entry().reached(Formats.VERSION_0_7) && StreamTypes.isOpen(contentType));
        StoredRun.Content content = new StoredRun.Content(
                edit.getBody(),
                edit.getContentType(),
                keepsTime ? message.editedAtMs() : state.clockMs(),
                Math.max(version, message.version()));
        refusal = replaceBody(message, edit, content);
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        state.userRules().charge(peer, 1, growth);
        return edited(message, content);
    }

    private Outcome ignored(StoredMessage message) {
        return new Outcome.MessageChanged(conversation, message.editedAtMs(), message.version(), true);
    }

    private Outcome edited(StoredMessage message, StoredRun.Content content) {
        new Revisions(state, conversation).changed(message.sequence(), UnaryOperator.identity());
        return new Outcome.MessageChanged(conversation, content.editedAtMs(), content.version(), false);
    }

    private @Nullable Rejection windowRefusal(StoredRun run, ChatCommand.Edit edit) {
        if (!state.userRules().mayEdit(peer, run.sentAtMs())) {
            return Rejection.EDIT_WINDOW_CLOSED;
        }
        return state.clockMs() - run.sentAtMs() >= edit.getWindowMs() ? Rejection.EDIT_TOO_LATE : null;
    }

    /** Replaces the body, and charges its growth to the inbox in which the message is pending. Returns null, or why nothing changed. */
    private @Nullable Rejection replaceBody(StoredMessage message, ChatCommand.Edit edit, StoredRun.Content content) {
        long growth = (long) edit.getBody().size() - message.body().size();
        OpenInbox inbox = chargedInbox(message.sequence());
        InboxAdmission admission = inbox != null && growth > 0 ? InboxAdmission.ofEdit(state, inbox, peer, edit) : null;
        Rejection full = admission == null ? null : admission.refusal();
        if (full != null) {
            return full;
        }
        if (!state.messages().of(conversation).edit(state.transaction(), message, content)) {
            return Rejection.EDIT_TOO_LARGE;
        }
        if (inbox != null) {
            EditCharges.add(
                    state.transaction(),
                    inbox,
                    conversation,
                    message,
                    growth,
                    admission != null && admission.isCharged());
        }
        return null;
    }

    /** Returns the recipient's inbox if this is a pending direct message. Group messages do not count towards the inbox limits. */
    private @Nullable OpenInbox chargedInbox(long sequence) {
        return Conversations.otherSide(conversation, peer)
                .filter(recipient -> state.entry().reached(Formats.VERSION_0_5)
                        && Marks.DELIVERED.watermark(state.transaction(), conversation, recipient) < sequence
                        && UndeliveredRanges.covering(state.transaction(), conversation, recipient, sequence) == null)
                .map(state.inboxes()::of)
                .orElse(null);
    }

    private Outcome react(StoredMessage message, ChatCommand.React react) {
        Reactions reactions = new Reactions(state, conversation, message.sequence());
        ReactionKey key = ReactionKey.of(state.entry(), react.getKey(), react.getNormalizedKey());
        if (react.getRemove()) {
            reactions.remove(peer, key::matches);
            return withSameBody(message);
        }
        Rejection refusal = refusal(message);
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        if (state.userRules().of(peer).getEmojiReactions() && !react.getEmoji()) {
            return new Outcome.Refused(Rejection.NOT_AN_EMOJI);
        }
        List<String> permitted = state.userRules().reactionKeys(peer);
        Optional<String> listed = permitted.stream().filter(key::matches).findFirst();
        if (!permitted.isEmpty() && listed.isEmpty()) {
            return new Outcome.Refused(Rejection.REACTION_NOT_LISTED);
        }
        boolean isRepeat = Reactions.keysOf(state.transaction(), peer, conversation, message.sequence()).stream()
                .anyMatch(key::matches);
        UserRules.Wait wait = isRepeat ? null : state.userRules().waitToWrite(peer);
        if (wait != null) {
            return new Outcome.Refused(wait.rejection(), wait.ms());
        }
        // The listed spelling is stored, because the variation selectors in the caller's could encode a text.
        if (!reactions.add(
                peer,
                listed.map(spelling -> ReactionKey.of(state.entry(), spelling, ""))
                        .orElse(key))) {
            return new Outcome.Refused(Rejection.TOO_MANY_REACTIONS);
        }
        if (!isRepeat) {
            state.userRules().charge(peer, 1, 0);
        }
        return withSameBody(message);
    }

    /** As with a retraction, an admin can moderate a message from before it joined. */
    private Outcome clearReaction(ChatCommand.ClearReaction clear) {
        Rejection refusal = moderationRefusal();
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        StoredMessage message = state.messages().find(conversation, command.getSequence());
        if (message == null) {
            return new Outcome.Refused(Rejection.UNKNOWN_MESSAGE);
        }
        Reactions.Step step = new Reactions(state, conversation, message.sequence())
                .clear(
                        ReactionKey.of(state.entry(), clear.getKey(), clear.getNormalizedKey()),
                        clear.getAfterPeer(),
                        CLEAR_BATCH_SIZE);
        state.chargeScan(message.cost() + step.rows());
        return new Outcome.ReactionCleared(step.continueAfter());
    }

    private @Nullable Rejection moderationRefusal() {
        if (!state.entry().reached(Formats.VERSION_0_5)) {
            return Rejection.BAD_REQUEST;
        }
        MemberRecord member = state.groups().rights(conversation, peer);
        if (member == null) {
            return Conversations.isDirect(conversation) ? Rejection.NOT_A_GROUP : Rejection.NOT_A_MEMBER;
        }
        if (!GroupVisibility.isAdmin(member)) {
            return Rejection.ROLE_TOO_LOW;
        }
        return state.scanBudgetLeft() == 0 ? Rejection.RATE_LIMITED : null;
    }

    private Outcome withSameBody(StoredMessage message) {
        return new Outcome.MessageChanged(conversation, message.editedAtMs(), message.version(), false);
    }

    private boolean takesNoChange(StoredMessage message) {
        return message.isRetracted() || state.queues().find(conversation) != null;
    }

    /** Edits and reactions carry text, so a peer that may not send must not reach others with them. */
    private @Nullable Rejection refusal(StoredMessage message) {
        if (takesNoChange(message)) {
            return Rejection.NOT_EDITABLE;
        }
        Optional<String> other = Conversations.otherSide(conversation, peer);
        if (other.isPresent()) {
            return Callers.directRefusal(state, command.getConfinedIssuersList(), peer, other.get());
        }
        MemberRecord member = state.groups().rights(conversation, peer);
        if (member == null
                || state.nameKind(conversation) == NameKind.DELETED_GROUP
                || Callers.isBlockedInPair(state, conversation, peer)) {
            return Rejection.NOT_A_MEMBER;
        }
        boolean reactsToAnnouncement =
                command.hasReact() && state.groups().roleOfJoiner(conversation) == Role.ROLE_READER;
        return member.getRole() != Role.ROLE_READER || reactsToAnnouncement ? null : Rejection.READ_ONLY;
    }

    private Outcome mute(long untilMs) {
        boolean listed = Conversations.otherSide(conversation, peer)
                .map(other -> state.peers().findActive(other) != null
                        && state.messages().of(conversation).lastSequence() > 0)
                .orElseGet(() -> state.nameKind(conversation) == NameKind.GROUP
                        && state.groups().member(conversation, peer) != null);
        if (!listed) {
            return new Outcome.Refused(Rejection.UNKNOWN_CONVERSATION);
        }
        if (untilMs > state.clockMs()) {
            boolean exceptMentions =
                    command.getMuteExceptMentions() && state.entry().reached(Formats.VERSION_0_7);
            Mutes.put(state.transaction(), peer, conversation, untilMs, exceptMentions);
        } else {
            Mutes.remove(state.transaction(), peer, conversation);
        }
        state.report(new Effect.MuteChanged(peer, conversation));
        return new Outcome.Done();
    }
}
