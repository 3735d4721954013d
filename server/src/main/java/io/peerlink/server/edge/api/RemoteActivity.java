package io.peerlink.server.edge.api;

import io.peerlink.log.v1.Command;
import io.peerlink.server.edge.limits.PeerQuota;
import io.peerlink.server.edge.queue.ActiveWorkers;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.session.SessionRegistry;
import io.peerlink.server.edge.withdraw.ErasureHandler;
import io.peerlink.statemachine.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Lets this router's sessions and limits react to what clients did on other routers. Every router applies those commands anyway, so no
 * message between routers is needed. It runs on the apply thread and does not block.
 */
public final class RemoteActivity {
    /** Older commands are being replayed, and say nothing about current activity. */
    private static final long RECENT_MS = 15_000;

    private static final int QUEUED_BYTES_MAX = 8 << 20;
    private static final int TASK_OVERHEAD_BYTES = 1024;

    private final Semaphore queuedBytes = new Semaphore(QUEUED_BYTES_MAX);
    private final EdgeContext context;
    private final ActiveWorkers workers;

    RemoteActivity(EdgeContext context, ActiveWorkers workers) {
        this.context = context;
        this.workers = workers;
    }

    public void onApplied(List<Outcome> outcomes) {
        for (Outcome outcome : outcomes) {
            if (outcome instanceof Outcome.Proposed proposed
                    && !proposed.proposal().getRouter().equals(context.config().routerId())) {
                boolean recent = context.batcher().clockMs() - proposed.atMs() < RECENT_MS;
                for (int i = 0; i < proposed.outcomes().size(); i++) {
                    Command command = proposed.proposal().getCommands(i);
                    endSessions(command, proposed.outcomes().get(i));
                    if (recent) {
                        observe(command, proposed.outcomes().get(i), proposed.atMs());
                    }
                }
            }
        }
    }

    private void endSessions(Command command, Outcome outcome) {
        if (outcome instanceof Outcome.SessionOpened opened) {
            context.sessions()
                    .moved(new SessionRegistry.SessionKey(
                            command.getOpenSession().getPeer(), opened.incarnation()));
        } else if (command.hasErasePeer() && outcome instanceof Outcome.Done) {
            ErasureHandler.endCallerSoon(
                    context.sessions(),
                    context.timer(),
                    command.getErasePeer().getCaller().getPeer());
        }
    }

    private void observe(Command command, Outcome outcome, long atMs) {
        if (outcome instanceof Outcome.Settled settled) {
            executed(command.getSessionRequests().getPeer(), command, settled.runs(), atMs);
        } else if (outcome instanceof Outcome.Executed executed && command.hasPeerRequest()) {
            executed(
                    command.getPeerRequest().getCaller().getPeer(),
                    command,
                    List.of(new Outcome.RequestRun(0, 1, executed.result())),
                    atMs);
        } else if (outcome instanceof Outcome.Leased || outcome instanceof Outcome.LeaseExtended) {
            workers.active(
                    command.getQueueCommand().getQueue(),
                    command.getQueueCommand().getCaller().getPeer());
        } else if (outcome instanceof Outcome.Withdrawn withdrawn
                && !withdrawn.worker().isEmpty()) {
            context.signals()
                    .jobCancelled(
                            withdrawn.worker(),
                            command.getWithdraw().getConversation(),
                            command.getWithdraw().getSequence());
        }
    }

    private void executed(String peer, Command command, List<Outcome.RequestRun> runs, long atMs) {
        Optional<PeerQuota> quota = context.limits().sends().find(peer);
        if (quota.isEmpty() && !context.signals().concerns(peer)) {
            return;
        }
        List<Outcome.RequestRun> fresh =
                runs.stream().filter(run -> isFresh(run.result(), atMs)).toList();
        if (context.signals().concerns(peer)) {
            signalLater(peer, command, fresh);
        }
        if (quota.isPresent()) {
            quota.get()
                    .chargeRequests(
                            fresh.stream()
                                    .filter(run -> !(run.result() instanceof Outcome.RequestResult.Done))
                                    .mapToLong(Outcome.RequestRun::count)
                                    .sum(),
                            0);
            quota.get().chargeDeliveries(fresh);
        }
    }

    /** Encoding a signal for each device would delay the next entry. The timer has one thread, so the signals keep their order. */
    private void signalLater(String peer, Command command, List<Outcome.RequestRun> runs) {
        int bytes = command.getSerializedSize() + TASK_OVERHEAD_BYTES;
        if (!queuedBytes.tryAcquire(bytes)) {
            context.signals().missed(peer);
            return;
        }
        context.timer().execute(() -> {
            queuedBytes.release(bytes);
            context.signals().committed(peer, null, command, runs);
        });
    }

    /** Returns false for a refusal, and for the stored outcome of a resent request, which has the time of its first execution. */
    private static boolean isFresh(Outcome.RequestResult result, long atMs) {
        return (result instanceof Outcome.RequestResult.Sent sent && sent.sentAtMs() == atMs)
                || (result instanceof Outcome.RequestResult.Done done && done.atMs() == atMs)
                || result instanceof Outcome.RequestResult.Scheduled;
    }
}
