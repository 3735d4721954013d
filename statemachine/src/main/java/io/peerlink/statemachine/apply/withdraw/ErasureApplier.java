package io.peerlink.statemachine.apply.withdraw;

import io.peerlink.log.v1.ErasePeer;
import io.peerlink.state.v1.ErasurePhase;
import io.peerlink.state.v1.ErasureRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.ProfileRecord;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView.TokenView;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.Directory;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FailureReasons;
import io.peerlink.statemachine.state.ImportMarkRows;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.Tokens;
import io.peerlink.statemachine.store.KeyCodec;
import java.util.List;
import java.util.Objects;

/** Erases a peer. The command revokes its access at once. Ticks then delete its rows in bounded steps, and request the purge of the files. */
public final class ErasureApplier {
    /** Sends that were in flight when the peer lost its access are logged with their bodies, so a purge must start after them. */
    private static final long SETTLE_MS = 2_000;

    private static final long MIGRATION_RETRY_MS = 1_000;

    private final EntryState state;

    public ErasureApplier(EntryState state) {
        this.state = state;
    }

    public Outcome apply(ErasePeer command) {
        String peer = command.getCaller().getPeer();
        Rejection refusal = command.getOperator().isEmpty() ? Callers.refusal(state, command.getCaller()) : null;
        if (refusal == null && state.peers().find(peer) == null) {
            refusal = state.nameKind(peer) == NameKind.NAME_KIND_UNSPECIFIED
                    ? Rejection.UNKNOWN_NAME
                    : Rejection.NOT_A_PEER;
        }
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        return erase(peer, command.getPurgeNow(), command.getCaller().getIncarnation());
    }

    /** Starts the erasure of a registered peer, or expedites its purge. Repeating an erasure from an earlier log format also erases what that format left. */
    public Outcome erase(String peer, boolean purgeNow) {
        return erase(peer, purgeNow, 0);
    }

    private Outcome erase(String peer, boolean purgeNow, long callerIncarnation) {
        ErasureRecord erasure = state.transaction().get(Tables.ERASURES, KeyCodec.name(peer));
        if (erasure == null) {
            List<Long> signIns = signInsOf(peer);
            state.invites().remove(state.peers().erase(peer));
            state.inboxes().of(peer).close();
            state.report(Effect.AccessEnded.ofPeer(peer, callerIncarnation, Rejection.ERASED));
            Directory.replace(state, peer, ProfileRecord.getDefaultInstance(), false);
            ImportMarkRows.forgetUser(state.transaction(), peer);
            state.feed().userErased(Peers.findOrEmpty(state.transaction(), peer).getIssuer(), peer);
            store(
                    peer,
                    ErasureRecord.newBuilder()
                            .setPhase(erasesReasons() ? ErasurePhase.ERASING_LEASES : ErasurePhase.ERASING_SCHEDULES)
                            .setLocatesReasons(erasesReasons())
                            .setRequestedAtMs(state.clockMs())
                            .addAllSignIns(signIns)
                            .setPurgeNow(purgeNow));
            // The first step runs in a later entry, because this one lists its new conversations only when it commits.
            continueAt(state.clockMs() + 1, peer);
        } else if (erasure.getPhase() == ErasurePhase.ERASING_DONE && leftText(erasure)) {
            store(
                    peer,
                    erasure.toBuilder()
                            .setPhase(ErasurePhase.LOCATING_REASONS)
                            .setPurgeNow(purgeNow)
                            .clearDeletedAtMs());
            continueAt(state.clockMs(), peer);
        } else if (purgeNow && !erasure.getPurgeNow()) {
            ErasureRecord.Builder urgent = erasure.toBuilder().setPurgeNow(true);
            store(peer, urgent);
            if (erasure.getPhase() == ErasurePhase.ERASING_DONE) {
                schedulePurge(peer, urgent);
            }
        }
        return new Outcome.Done();
    }

    private List<Long> signInsOf(String peer) {
        if (!state.entry().reached(Formats.VERSION_0_9)) {
            return List.of();
        }
        return Tokens.all(state.transaction(), peer).stream()
                .filter(TokenView::isSignIn)
                .map(token -> Tokens.id(token.hash()))
                .toList();
    }

    /** Takes the next step of an erasure, and schedules the one after it. */
    public void resume(DueTask due, RowBudget budget) {
        String peer = due.name();
        if (DueTask.exists(state.transaction(), DueTask.Type.LISTING)
                || DueTask.exists(state.transaction(), DueTask.Type.INDEXING)) {
            // The erasure finds conversations through indexes, which are incomplete until these migrations end.
            continueAt(state.clockMs() + MIGRATION_RETRY_MS, peer);
            return;
        }
        ErasureRecord.Builder erasure =
                Objects.requireNonNull(state.transaction().get(Tables.ERASURES, KeyCodec.name(peer))).toBuilder();
        AccountErasure account = new AccountErasure(state, peer, budget);
        MessageErasure messages = new MessageErasure(state, peer, erasure, budget);
        ReasonErasure reasons = new ReasonErasure(state, peer, erasure, budget);
        boolean finished = switch (erasure.getPhase()) {
            case ERASING_LEASES -> account.revokeLeases(erasure);
            case ERASING_SCHEDULES -> account.deleteSchedules(erasure);
            case ERASING_RELATIONS -> account.endRelations(erasure);
            case ERASING_INBOX -> account.failInbox();
            case ERASING_DIRECT_MESSAGES -> messages.deleteDirect();
            case ERASING_GROUP_MESSAGES -> messages.retractInGroups();
            case LOCATING_REASONS -> reasons.locate();
            case ERASING_REASONS -> reasons.erase();
            case ERASING_IDEMPOTENCY_KEYS -> account.deleteIdempotencyKeys(erasure);
            case ERASING_REACTIONS -> account.removeReactions(erasure);
            case ERASING_MENTIONS -> MentionErasure.step(state, peer, erasure, budget);
            case ERASING_FOLLOWS -> account.endFollows(erasure);
            case ERASING_DONE, UNRECOGNIZED ->
                throw new IllegalStateException("no step left in the erasure of " + peer);
        };
        if (finished) {
            erasure.setPhase(nextPhase(erasure))
                    .clearResumeAt()
                    .clearConversation()
                    .clearSequence()
                    .clearRetracted()
                    .clearRetractions()
                    .clearListFrom();
            if (erasure.getPhase() == ErasurePhase.ERASING_REASONS) {
                // Confirmed rows can stay in the peer's own inbox.
                FailureReasons.addLocation(state, peer, peer);
                erasure.setLocatesReasons(true).setErasesLabels(state.entry().reached(Formats.VERSION_0_5));
            }
        }
        if (erasure.getPhase() == ErasurePhase.ERASING_DONE) {
            erasure.setDeletedIndex(state.entry().position().index()).setDeletedAtMs(state.clockMs());
            schedulePurge(peer, erasure);
        } else {
            continueAt(state.clockMs(), peer);
        }
        store(peer, erasure);
    }

    /** Returns true if a finished erasure left failure reasons or instance labels that the current format can erase. */
    private boolean leftText(ErasureRecord erasure) {
        return (erasesReasons() && !erasure.getLocatesReasons())
                || (state.entry().reached(Formats.VERSION_0_5) && !erasure.getErasesLabels());
    }

    private boolean erasesReasons() {
        return state.entry().reached(Formats.VERSION_0_4);
    }

    private ErasurePhase nextPhase(ErasureRecord.Builder erasure) {
        return switch (erasure.getPhase()) {
            case ERASING_LEASES -> ErasurePhase.ERASING_SCHEDULES;
            case ERASING_SCHEDULES -> ErasurePhase.ERASING_RELATIONS;
            case ERASING_RELATIONS -> ErasurePhase.ERASING_INBOX;
            case ERASING_INBOX -> ErasurePhase.ERASING_DIRECT_MESSAGES;
            case ERASING_DIRECT_MESSAGES -> ErasurePhase.ERASING_GROUP_MESSAGES;
            case ERASING_GROUP_MESSAGES -> {
                if (!erasesReasons()) {
                    yield ErasurePhase.ERASING_DONE;
                }
                yield erasure.getLocatesReasons() ? ErasurePhase.ERASING_REASONS : ErasurePhase.LOCATING_REASONS;
            }
            case LOCATING_REASONS -> ErasurePhase.ERASING_REASONS;
            case ERASING_REASONS -> ErasurePhase.ERASING_IDEMPOTENCY_KEYS;
            case ERASING_IDEMPOTENCY_KEYS -> ErasurePhase.ERASING_REACTIONS;
            case ERASING_REACTIONS ->
                state.entry().reached(Formats.VERSION_0_7) ? ErasurePhase.ERASING_MENTIONS : ErasurePhase.ERASING_DONE;
            case ERASING_MENTIONS ->
                state.entry().reached(Formats.VERSION_0_8) ? ErasurePhase.ERASING_FOLLOWS : ErasurePhase.ERASING_DONE;
            case ERASING_FOLLOWS, ERASING_DONE, UNRECOGNIZED -> ErasurePhase.ERASING_DONE;
        };
    }

    private void schedulePurge(String peer, ErasureRecord.Builder erasure) {
        state.taskQueue()
                .put(new DueTask(
                        erasure.getPurgeNow() ? DueTask.Type.URGENT_PURGE : DueTask.Type.PURGE,
                        state.clockMs() + SETTLE_MS,
                        peer,
                        erasure.getDeletedIndex()));
    }

    private void continueAt(long timeMs, String peer) {
        state.taskQueue().put(new DueTask(DueTask.Type.ERASURE, timeMs, peer, 0));
    }

    private void store(String peer, ErasureRecord.Builder erasure) {
        state.transaction().put(Tables.ERASURES, KeyCodec.name(peer), erasure.build());
    }
}
