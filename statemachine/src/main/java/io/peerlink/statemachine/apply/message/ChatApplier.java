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
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Mutes;
import io.peerlink.statemachine.state.Reactions;
import io.peerlink.statemachine.state.Revisions;
import io.peerlink.statemachine.state.StoredMessage;
import io.peerlink.statemachine.state.StoredRun;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Applies edits, reactions and mutes. None of them creates an inbox entry or changes a recipient's state. */
public final class ChatApplier {
    private static final String SEALED = "application/peerlink-e2ee";

    private final EntryState state;
    private final ChatCommand command;
    private final String peer;
    private final String conversation;

    public ChatApplier(EntryState state, ChatCommand command) {
        this.state = state;
        this.command = command;
        this.peer = command.getCaller().getPeer();
        String name = command.getConversation();
        this.conversation = state.nameKind(name) == NameKind.PEER ? Conversations.direct(peer, name) : name;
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
            case MUTE_UNTIL_MS -> mute(command.getMuteUntilMs());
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
        Rejection refusal = message.sender().equals(peer) ? refusal(message) : Rejection.EDIT_BY_OTHER;
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        StoredRun run = message.run();
        String contentType = run.contentType(message.offset());
        if (contentType.equals(SEALED) || edit.getContentType().equals(SEALED)) {
            return new Outcome.Refused(Rejection.EDIT_OF_SEALED);
        }
        if (contentType.equals(edit.getContentType())
                && run.bodiesFrom(message.offset()).get(0).equals(edit.getBody())) {
            return withSameBody(message);
        }
        if (state.clockMs() - run.sentAtMs() >= edit.getWindowMs()) {
            return new Outcome.Refused(Rejection.EDIT_TOO_LATE);
        }
        if (!state.messages()
                .of(conversation)
                .edit(state.transaction(), message, edit.getBody(), edit.getContentType())) {
            return new Outcome.Refused(Rejection.EDIT_TOO_LARGE);
        }
        new Revisions(state, conversation).changed(message.sequence(), UnaryOperator.identity());
        return new Outcome.MessageChanged(conversation, state.clockMs());
    }

    private Outcome react(StoredMessage message, ChatCommand.React react) {
        Reactions reactions = new Reactions(state, conversation, message.sequence());
        if (react.getRemove()) {
            reactions.remove(peer, List.of(react.getKey()));
            return withSameBody(message);
        }
        Rejection refusal = refusal(message);
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        return reactions.add(peer, react.getKey())
                ? withSameBody(message)
                : new Outcome.Refused(Rejection.TOO_MANY_REACTIONS);
    }

    private Outcome withSameBody(StoredMessage message) {
        return new Outcome.MessageChanged(conversation, message.run().editedAtMs(message.offset()));
    }

    /** Edits and reactions carry text, so a peer that may not send must not reach others with them. */
    private @Nullable Rejection refusal(StoredMessage message) {
        if (message.isRetracted() || state.queues().find(conversation) != null) {
            return Rejection.NOT_EDITABLE;
        }
        Optional<String> other = Conversations.otherSide(conversation, peer);
        if (other.isPresent()) {
            return Callers.directRefusal(state, command.getConfinedIssuersList(), peer, other.get());
        }
        MemberRecord member = state.groups().member(conversation, peer);
        if (member == null) {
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
            Mutes.put(state.transaction(), peer, conversation, untilMs);
        } else {
            Mutes.remove(state.transaction(), peer, conversation);
        }
        state.report(new Effect.MuteChanged(peer, conversation));
        return new Outcome.Done();
    }
}
